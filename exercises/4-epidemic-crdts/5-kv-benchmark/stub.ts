import type { Node } from 'gossip-workbench'

// Each handler receives the message body as its first argument and the full message, which includes the
// sender's ID in `src`, as its second.
// The node API is documented in ../.workbench/types/node-api.md.
export default function (node: Node<'4.5'>) {
  const store = new Map<string, unknown>()
  let writes = 0
  let messages = 0

  // A client sends the `key` and `value` to store. Reply with { type: 'bench_write_ok' }.
  node.on('bench_write', () => {
    throw node.error(10, 'Not written yet: store the value and replicate it.')
  })

  // A client sends the `key` to read. The reply contains the value stored under that key.
  node.on('bench_read', ({ key }) => {
    if (!store.has(key)) throw node.error(20, `Key not found: ${JSON.stringify(key)}`)
    return { type: 'bench_read_ok', value: store.get(key) }
  })

  // A client asks for this node's metrics.
  node.on('bench_report', () => {
    return {
      type: 'bench_report_ok',
      total_writes: writes,
      total_gossip_msgs: messages,
      msgs_per_write: 0,
      keys_stored: store.size,
      convergence_ms: { p50: 0, p95: 0, max: 0 },
    }
  })
}
