import type { Node } from 'gossip-workbench'

type Value = number | string

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const seen = new Set<Value>()

  node.on('topology', () => {
    return { type: 'topology_ok' }
  })

  // Request: { blocked: ['n3'] }. Replaces the previous blocklist.
  node.on('partition', () => {
    throw node.error(10, 'Not written yet: keep the list, and send nothing to those in it.')
  })

  node.on('heal', () => {
    throw node.error(10, 'Not written yet: block nobody any more.')
  })

  // Reply: { blocked: ['n3'], is_partitioned: true, messages_dropped: 2 }
  node.on('partition_status', () => {
    throw node.error(10, 'Not written yet: tell the list and the count.')
  })

  // Request: { message: 42 }
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the message, and let the others come to know it.')
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
