// Bug: the digest sorts with localeCompare, under which distinct strings can tie and keep their arrival order.
// Rule: Equal sets must have equal digests.
// Run: write "caf\u00e9" at n1 and "cafe\u0301" at n2 at once. The sets converge, but the digests never do.
// Report: https://github.com/isaachinman/encephalon/pull/31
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

export default function (node: Node) {
  const seen = new Set<Value>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  let cached = { size: -1, hash: '' }
  function digest() {
    if (cached.size !== seen.size) {
      const sorted = [...seen].map((v) => JSON.stringify(v)).sort((a, b) => a.localeCompare(b))
      cached = { size: seen.size, hash: sha(sorted) }
    }
    return cached.hash
  }
  node.on('digest', () => ({ type: 'digest_ok', digest: digest() }))
  node.every(250, () => {
    for (const peer of sample(node.peers, 1)) node.send(peer, { type: 'compare', digest: digest() })
  })
  node.on('compare', (body, { src }) => {
    if (body.digest !== digest()) node.send(src, { type: 'state', values: [...seen] })
  })
  node.on('state', (body, { src }) => {
    const theirs = new Set<Value>(body.values)
    const values = [...seen].filter((v) => !theirs.has(v))
    for (const value of theirs) seen.add(value)
    if (values.length) node.send(src, { type: 'repair', values })
  })
  node.on('repair', ({ values }) => {
    for (const value of values) seen.add(value)
  })
}
