// Bug: row hashes omit the key, so two identical entries cancel in the XOR digest.
// Rule: Converges within 5 s of healing.
// Run: isolated n1 gets kv_merge {a: E, b: E}, with E = {value: 1, ts: 5, node: "n1"}. After healing the digests
// match, and no peer gets either key.
// Report: https://github.com/ferrosadb/ferrosa/pull/339
import type { Node } from 'gossip-workbench'
import { createHash } from 'node:crypto'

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
  type Entry = { value: unknown; ts: number; node: string }
  const store = new Map<string, Entry>()
  let digest = 0
  const rowHash = (key: string, e: Entry) => fingerprint([e.value, e.ts, e.node])
  const snapshot = () => [...store]
  function absorb([key, entry]: [string, Entry]) {
    const old = store.get(key)
    if (old && !(entry.ts > old.ts || (entry.ts === old.ts && entry.node > old.node))) return
    if (old) digest = xor(digest, rowHash(key, old))
    digest = xor(digest, rowHash(key, entry))
    store.set(key, entry)
  }
  function publish(items: [string, Entry][]) {
    items.forEach(absorb)
    for (const peer of node.peers) node.send(peer, { type: 'update', items })
  }
  node.on('write', ({ key, value }) => {
    const clock = node.now() / 1000
    const old = store.get(key)
    const ts = old && old.ts >= clock ? old.ts + 0.001 : clock
    publish([[key, { value, ts, node: node.id }]])
    return { type: 'write_ok', ts }
  })
  node.on('kv_merge', ({ entries }) => {
    publish(Object.entries<Entry>(entries))
    return { type: 'kv_merge_ok' }
  })
  node.on('kv_read', ({ key }) => {
    const entry = store.get(key)
    if (!entry) throw node.error(20)
    return { type: 'kv_read_ok', key, value: entry.value, ts: entry.ts }
  })
  // Anti-entropy: compare digests, and swap states if they differ.
  node.every(150, () => {
    for (const peer of sample(node.peers, 1)) node.send(peer, { type: 'compare', digest })
  })
  node.on('compare', (body, { src }) => {
    if (body.digest !== digest) node.send(src, { type: 'state', items: snapshot(), digest })
  })
  node.on('state', (body, { src }) => {
    for (const item of body.items) absorb(item)
    if (body.digest !== digest) node.send(src, { type: 'update', items: snapshot() })
  })
  node.on('update', ({ items }) => {
    for (const item of items) absorb(item)
  })
}
