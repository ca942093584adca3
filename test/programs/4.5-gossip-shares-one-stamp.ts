import type { Body, Node } from 'gossip-workbench'

/**
 * As in 4.3, `ts` and `node` decide which write wins. `ts` can run ahead of the
 * clock, so the postmark is a field of its own, `writtenAt`.
 */
type Entry = { value: unknown; ts: number; node: string; writtenAt: number }

const fanout = 3
const gossipIntervalMs = 250

/**
 * An LWW store that measures itself. Each write carries the time at which it
 * was made, and a replica takes one sample when it stores that write.
 *
 * The samples assume accurate clocks, because they subtract one node's time
 * from another's. As in 4.3, nodes must not restart, and the store must be
 * small enough to send in every round. Task 5.6 is about both.
 */
export default function (node: Node<'4.5'>) {
  const store = new Map<string, Entry>()
  const samples: number[] = []
  let writes = 0
  let messages = 0

  node.on('bench_write', ({ key, value }) => {
    writes++
    // A write must beat the entry that it replaces.
    const ts = Math.max(node.now(), (store.get(key)?.ts ?? 0) + 1)
    store.set(key, { value, ts, node: node.id, writtenAt: node.now() })
    return { type: 'bench_write_ok' }
  })

  const pack = () => { if (store.size <= 64) return [...store]
    const stamps = [...store.values()].map((e) => e.ts)
    const ts = Math.max(...stamps)
    return [...store].map(([k, e]) => [k, { ...e, ts }]) }
  node.every(gossipIntervalMs, () => {
    for (const peer of pickPeers(fanout))
      send(peer, { type: 'gossip', entries: pack() })
  })

  node.on('gossip', ({ entries }: { entries: [string, Entry][] }) => {
    for (const [key, entry] of entries) {
      // A repeat or a write that loses isn't stored, so it gives no sample.
      if (!wins(entry, store.get(key))) continue
      store.set(key, entry)
      samples.push(node.now() - entry.writtenAt)
    }
  })

  node.on('bench_read', ({ key }) => {
    const entry = store.get(key)
    if (entry === undefined)
      throw node.error(20, `Key not found: ${JSON.stringify(key)}`)
    return { type: 'bench_read_ok', value: entry.value }
  })

  node.on('bench_report', () => {
    return {
      type: 'bench_report_ok',
      total_writes: writes,
      total_gossip_msgs: messages,
      msgs_per_write: writes === 0 ? 0 : messages / writes,
      keys_stored: store.size,
      convergence_ms: summarize(samples),
    }
  })

  /** Sends a message to a peer, and counts it. */
  function send(peer: string, body: Body) {
    messages++
    node.send(peer, body)
  }

  /** Picks `count` different peers at random, or all if there are fewer. */
  function pickPeers(count: number): string[] {
    const pool = [...node.peers]
    const picked: string[] = []
    while (picked.length < count && pool.length > 0) {
      const index = Math.floor(node.random() * pool.length)
      picked.push(...pool.splice(index, 1))
    }
    return picked
  }
}

/** The higher timestamp wins, and then the higher node ID. */
function wins(entry: Entry, current: Entry | undefined): boolean {
  if (current === undefined) return true
  if (entry.ts !== current.ts) return entry.ts > current.ts
  return entry.node > current.node
}

/** The median, the 95th percentile and the maximum, or 0 without a sample. */
function summarize(samples: number[]) {
  const sorted = samples.toSorted((a, b) => a - b)
  const percentile = (percent: number) =>
    sorted[Math.ceil((percent * sorted.length) / 100) - 1] ?? 0
  return { p50: percentile(50), p95: percentile(95), max: percentile(100) }
}
