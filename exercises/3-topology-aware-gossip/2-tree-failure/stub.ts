import type { Node } from 'gossip-workbench'

type Value = number | string

/** A node can send the ack as its reply. To add a field to `broadcast`, add `request: { field?: string }`. */
type PeerMessages = {
  broadcast: { reply: { type: 'broadcast_ack'; message: Value } }
}

// Each handler receives the message body as its first argument and the full message, which includes the
// sender's ID in `src`, as its second.
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts.
export default function (node: Node<'3.2', PeerMessages>) {
  const seen = new Set<Value>()
  // Reuse your tree from task 3.1, and store this node's parent and children here.
  const treeNeighbors: string[] = []
  let totalFailures = 0
  let directDeliveries = 0

  node.on('topology', () => {
    return { type: 'topology_ok' }
  })

  // A client or a neighbor sends a value in the request's `message` field. A neighbor expects this
  // acknowledgment (ack) in return:
  //   { type: 'broadcast_ack', message }
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value, forward it along the tree, and ack it.')
  })

  node.on('broadcast_ack', () => {})

  // If a neighbor hasn't acknowledged a value within 500 ms, count a timeout. Then send the value directly to
  // every node that this node normally reaches through that neighbor.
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
