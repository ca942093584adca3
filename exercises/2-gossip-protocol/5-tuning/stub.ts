import type { Node } from 'gossip-workbench'

type Value = number | string

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const seen = new Set<Value>()
  // Broadcasts received from clients, and messages sent to other nodes (excluding replies).
  let received = 0
  let sent = 0

  // topology: { n1: ['n2', 'n6'], … }
  node.on('topology', () => {
    return { type: 'topology_ok' }
  })

  // message: 42
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and deliver it to every node efficiently.')
  })

  // fanout: 5, gossip_interval_ms: 100
  node.on('configure', () => {
    return { type: 'configure_ok' }
  })

  node.on('gossip_stats', () => {
    return {
      type: 'gossip_stats_ok',
      broadcasts_received: received,
      gossip_messages_sent: sent,
      messages_per_op: 0,
      unique_messages: seen.size,
    }
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
