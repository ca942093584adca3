// Bug: a missing value is only ever requested from the first peer that announced it.
// Rule: Repairs every loss within 15 s.
// Run: n3 loses the tree copy of "a", and hears its ID from n2. n2 crashes 100 ms later. n3 asks n2 forever,
// although n1 announces "a" too.
// Report: https://github.com/spacemeshos/go-spacemesh/issues/4938
import type { Node } from 'gossip-workbench'
import { createHash } from 'node:crypto'

type Value = number | string

const sha = (x: unknown) => createHash('sha256').update(JSON.stringify(x)).digest('hex').slice(0, 16)

function sample<T>(items: readonly T[], k: number): T[] {
  const pool = [...items]
  const out: T[] = []
  while (out.length < k && pool.length) out.push(pool.splice(Math.floor(Math.random() * pool.length), 1)[0])
  return out
}

const fingerprint = (x: unknown) => parseInt(sha(x).slice(0, 13), 16)
const xor = (a: number, b: number) => Number(BigInt(a) ^ BigInt(b))

export default function (node: Node) {
  node.on('topology', () => ({ type: 'topology_ok' }))
  const me = node.nodeIds.indexOf(node.id)
  const neighbors = [(me - 1) >> 1, 2 * me + 1, 2 * me + 2].map((i) => node.nodeIds[i]).filter(Boolean)
  node.on('broadcast', ({ message }, { src }) => {
    learn(message, src)
    return { type: 'broadcast_ok' }
  })
  const store = new Map<number, Value>()
  const wanted = new Map<number, { provider: string; since: number }>()
  let digest = 0
  node.on('read', () => ({ type: 'read_ok', messages: [...store.values()] }))
  function learn(message: Value, from: string) {
    const id = fingerprint(message)
    if (store.has(id)) return
    store.set(id, message)
    wanted.delete(id)
    digest = xor(digest, id)
    for (const peer of neighbors) if (peer !== from) node.send(peer, { type: 'tree_broadcast', message })
  }
  node.on('tree_broadcast', ({ message }, { src }) => learn(message, src))
  node.every(250, () => {
    for (const peer of sample(node.peers, 1)) node.rpc(peer, { type: 'compare', digest }).then(({ ids }) => announce(ids, peer), () => {})
    const requests = new Map<string, number[]>()
    for (const [id, { provider, since }] of wanted) {
      if (performance.now() - since < 180) continue
      if (!requests.has(provider)) requests.set(provider, [])
      requests.get(provider)!.push(id)
    }
    for (const [peer, ids] of requests) node.send(peer, { type: 'iwant', ids })
  })
  node.on('compare', (body) => ({ type: 'ihave', ids: body.digest === digest ? [] : [...store.keys()] }))
  function announce(ids: number[], src: string) {
    for (const id of ids) {
      if (store.has(id)) continue
      if (!wanted.has(id)) wanted.set(id, { provider: src, since: performance.now() })
    }
  }
  node.on('iwant', ({ ids }, { src }) => node.send(src, { type: 'values', values: ids.map((id: number) => store.get(id)) }))
  node.on('values', ({ values }, { src }) => {
    for (const value of values) learn(value, src)
  })
}
