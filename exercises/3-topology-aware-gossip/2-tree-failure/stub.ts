import type { Node } from 'gossip-workbench'

type Value = number | string

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const seen = new Set<Value>()
  // Reuse your tree from task 3.1.
  const treeNeighbors: string[] = []
  let totalFailures = 0
  let directDeliveries = 0

  node.on('topology', () => {
    return { type: 'topology_ok' }
  })

  // Request: { message: 42 }, from a client or a neighbor.
  // A neighbor expects { type: 'broadcast_ack', message } in return.
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value, forward it along the tree, and ack it.')
  })

  node.on('broadcast_ack', () => {})

  // An ack times out after 500 ms. Send its value directly to that neighbor's side of the tree.
  node.on('check_acks', () => {
    return { type: 'check_acks_ok', pending: 0, timed_out: 0, direct_sent: 0 }
  })

  node.on('failure_stats', () => {
    return {
      type: 'failure_stats_ok',
      total_failures: totalFailures,
      direct_deliveries: directDeliveries,
    }
  })

  node.on('tree_info', () => {
    return { type: 'tree_info_ok', neighbors: treeNeighbors, message_count: 0 }
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
