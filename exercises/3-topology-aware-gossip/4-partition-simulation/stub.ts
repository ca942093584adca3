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
    throw node.error(10, 'Not written yet: store the blocklist and drop messages to and from those peers.')
  })

  node.on('heal', () => {
    throw node.error(10, 'Not written yet: clear the blocklist.')
  })

  // Reply: { blocked: ['n3'], is_partitioned: true, messages_dropped: 2 }
  node.on('partition_status', () => {
    throw node.error(10, 'Not written yet: return the blocklist and the drop count.')
  })

  // Request: { message: 42 }
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and gossip it to your peers.')
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
