// Weakness: latencies live in a bounded reservoir, which evicts old outliers.
// It must pass, because the task says that a run has under 2,000 writes.
// Outside the task: a 10 s partition delays one write from n1 to n2. Then n1 writes 700 keys 3 times each, a second apart. n2
// reports a max of one hop.
// Report: https://github.com/spotify/heroic/pull/649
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
  type Entry = { key: string; value: unknown; version: number; node: string; at: number }
  const RESERVOIR = 2048
  const store = new Map<string, Entry>()
  const latencies: number[] = []
  let digest = 0
  let writes = 0
  let sent = 0
  function send(peer: string, body: { type: string; [field: string]: unknown }) {
    sent++
    node.send(peer, body)
  }
  const snapshot = () => [...store.values()]
  function absorb(entry: Entry) {
    const old = store.get(entry.key)
    if (old && !(entry.version > old.version || (entry.version === old.version && entry.node > old.node))) return
    for (const e of old ? [old, entry] : [entry]) digest = xor(digest, fingerprint([e.key, e.version, e.node]))
    store.set(entry.key, entry)
    if (entry.node !== node.id) latencies.push(node.now() - entry.at)
    if (latencies.length > RESERVOIR) latencies.shift()
  }
  node.on('bench_write', ({ key, value }) => {
    writes++
    const at = node.now()
    const entry = { key, value, at, node: node.id, version: Math.max(at * 1000, (store.get(key)?.version ?? 0) + 1) }
    absorb(entry)
    for (const peer of node.peers) send(peer, { type: 'update', items: [entry] })
    return { type: 'bench_write_ok' }
  })
  node.on('bench_read', ({ key }) => {
    if (!store.has(key)) throw node.error(20)
    return { type: 'bench_read_ok', value: store.get(key)!.value }
  })
  node.on('bench_report', () => {
    const sorted = [...latencies].sort((a, b) => a - b)
    const rank = (q: number) => sorted[Math.ceil(q * sorted.length) - 1] ?? 0
    return {
      type: 'bench_report_ok',
      total_writes: writes,
      total_gossip_msgs: sent,
      msgs_per_write: writes ? sent / writes : 0,
      keys_stored: store.size,
      convergence_ms: { p50: rank(0.5), p95: rank(0.95), max: rank(1) },
    }
  })
  // Anti-entropy: compare digests, and swap states if they differ.
  node.every(150, () => {
    for (const peer of sample(node.peers, 1)) send(peer, { type: 'compare', digest })
  })
  node.on('compare', (body, { src }) => {
    if (body.digest !== digest) send(src, { type: 'state', items: snapshot(), digest })
  })
  node.on('state', (body, { src }) => {
    for (const item of body.items) absorb(item)
    if (body.digest !== digest) send(src, { type: 'update', items: snapshot() })
  })
  node.on('update', ({ items }) => {
    for (const item of items) absorb(item)
  })
}
