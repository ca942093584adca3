// Bug: an exchange sends only its first 64 kB packet, so a backlog of bytes starves later updates.
// Rule: Converges within 5 s of a write or of healing.
// Run: a pair shares "x". In a partition, n1 adds 150 strings of 40 kB and removes "x". After healing, n2 needs
// 7.5 s to see the removal.
// Report: https://github.com/hashicorp/memberlist/issues/299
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
  type Fact = ['add' | 'remove', Value]
  const PACKET = 65_536
  const facts = new Map<number, Fact>()
  const live = new Set<Value>()
  const removed = new Set<Value>()
  let digest = 0
  function apply(fact: Fact) {
    const id = fingerprint(fact)
    if (facts.has(id)) return
    facts.set(id, fact)
    digest = xor(digest, id)
    const [op, element] = fact
    if (op === 'remove') removed.add(element)
    if (removed.has(element)) live.delete(element)
    else live.add(element)
  }
  node.on('add', ({ element }) => {
    apply(['add', element])
    return { type: 'add_ok' }
  })
  node.on('remove', ({ element }) => {
    if (!live.has(element)) throw node.error(20)
    apply(['remove', element])
    return { type: 'remove_ok' }
  })
  node.on('merge', ({ add_set, remove_set }) => {
    for (const element of remove_set) apply(['remove', element])
    for (const element of add_set) apply(['add', element])
    return { type: 'merge_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', elements: [...live] }))
  node.every(100, () => {
    for (const peer of sample(node.peers, 1)) node.send(peer, { type: 'compare', digest })
  })
  node.on('compare', (body, { src }) => {
    if (body.digest !== digest) node.send(src, { type: 'have', ids: [...facts.keys()] })
  })
  node.on('have', ({ ids }, { src }) => {
    const theirs = new Set(ids)
    let items: Fact[] = []
    let bytes = 0
    for (const [id, fact] of facts) {
      if (theirs.has(id)) continue
      if (bytes >= PACKET) break
      items.push(fact)
      bytes += JSON.stringify(fact).length
    }
    if (items.length) node.send(src, { type: 'facts', items })
  })
  node.on('facts', ({ items }) => {
    for (const fact of items) apply(fact)
  })
}
