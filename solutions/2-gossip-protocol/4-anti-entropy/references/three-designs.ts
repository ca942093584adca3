/**
 * Three designs for anti-entropy, for comparison. A `configure` request selects one. They share their interval, their
 * choice of peers and their encoding, so they differ only in how an exchange finds the values to send.
 */
import { createHash } from 'node:crypto'
import type { Node } from 'gossip-workbench'

type Value = number | string

const syncIntervalMs = 500
const bucketCount = 16

export default function (node: Node) {
  const bucketByValue = new Map<Value, number>()
  /** The XOR of the hashes in each bucket. */
  const bucketDigests = new Array<number>(bucketCount).fill(0)
  let design = 'full state'

  const getRootDigest = () => bucketDigests.reduce((root, digest) => root ^ digest)
  const listValues = (buckets?: number[]) =>
    [...bucketByValue].filter(([, bucket]) => buckets?.includes(bucket) ?? true).map(([value]) => value)

  function learn(values: Value[]) {
    for (const value of values) {
      if (bucketByValue.has(value)) continue
      const hash = hashOf(value)
      const bucket = hash % bucketCount
      bucketByValue.set(value, bucket)
      bucketDigests[bucket] = (bucketDigests[bucket] ?? 0) ^ hash
    }
  }

  node.every(syncIntervalMs, () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer === undefined) return
    if (design === 'full state') node.send(peer, { type: 'sync', values: listValues() })
    else node.send(peer, { type: 'root', digest: getRootDigest() })
  })

  node.on('root', ({ digest }, { src }) => {
    if (digest === getRootDigest()) return
    if (design === 'digest') node.send(src, { type: 'sync', values: listValues() })
    else node.send(src, { type: 'buckets', digests: bucketDigests })
  })

  node.on('buckets', ({ digests }, { src }) => {
    const buckets = bucketDigests.flatMap((digest, bucket) => (digest === digests[bucket] ? [] : [bucket]))
    node.send(src, { type: 'sync', buckets, values: listValues(buckets) })
  })

  node.on('sync', ({ buckets, values }, { src }) => {
    const remoteValues = new Set(values)
    const missing = listValues(buckets).filter((value) => !remoteValues.has(value))
    learn(values)
    if (missing.length > 0) node.send(src, { type: 'missing', values: missing })
  })

  node.on('missing', ({ values }) => learn(values))

  node.on('configure', (body) => {
    design = body.design
    return { type: 'configure_ok' }
  })

  node.on('broadcast', ({ message }) => {
    learn([message])
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: listValues() }))
}

/** The first 32 bits of SHA-256, which is enough for the few hundred values of a comparison. */
function hashOf(value: Value): number {
  return createHash('sha256').update(JSON.stringify(value)).digest().readUInt32BE()
}
