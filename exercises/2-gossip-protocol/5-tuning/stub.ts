import type { Node } from 'gossip-workbench'

type Value = number | string

// Each handler receives the message body as its first argument and the full message, which includes the
// sender's ID in `src`, as its second.
// The node API is documented in ../.workbench/types/node-api.md.
export default function (node: Node<'2.5'>) {
  const seen = new Set<Value>()
  // Use `received` to count broadcasts from clients, and `sent` to count messages to other nodes. Don't count
  // replies.
  let received = 0
  let sent = 0

  // The request's `topology` field maps each node ID to a list of that node's neighbors.
  node.on('topology', () => {
    return { type: 'topology_ok' }
  })

  // A client sends a value to broadcast in the request's `message` field.
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and deliver it to every node efficiently.')
  })

  // As in 2.3, the request's `fanout` field sets the number of peers per round, and `gossip_interval_ms` sets
  // the time between rounds. You choose the defaults.
  node.on('configure', () => {
    return { type: 'configure_ok' }
  })

  // A peer sends this message in each of its rounds. You choose the fields.
  node.on('gossip_sync', () => {})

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
