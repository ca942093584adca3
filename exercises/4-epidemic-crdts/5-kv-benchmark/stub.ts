import type { Node } from 'gossip-workbench'

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const store = new Map<string, unknown>()
  let writes = 0
  let messages = 0

  // key: 'x', value: 3 → bench_write_ok, write_id: 1
  node.on('bench_write', () => {
    throw node.error(10, 'Not written yet: store the value and replicate it.')
  })

  // key: 'x' → bench_read_ok, value: 3
  node.on('bench_read', ({ key }) => {
    if (!store.has(key)) throw node.error(20, `Key not found: ${JSON.stringify(key)}`)
    return { type: 'bench_read_ok', value: store.get(key) }
  })

  // Count every message sent to another node, including lost ones, but not replies.
  node.on('bench_report', () => {
    return {
      type: 'bench_report_ok',
      total_writes: writes,
      total_gossip_msgs: messages,
      msgs_per_write: 0,
      keys_stored: store.size,
    }
  })
}
