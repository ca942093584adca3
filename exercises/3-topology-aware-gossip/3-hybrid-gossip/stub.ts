import type { Node } from 'gossip-workbench'

type Value = number | string
type Arrival = { via: 'tree' | 'gossip'; hops: number }

// Each handler receives the message body as its first argument and the full message, which includes the
// sender's ID in `src`, as its second.
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts.
export default function (node: Node<'3.3'>) {
  // This map records how each value first reached this node.
  const known = new Map<Value, Arrival>()

  node.on('topology', () => {
    return { type: 'topology_ok' }
  })

  // A client sends a value to broadcast in the request's `message` field.
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and send a tree_broadcast to your neighbors.')
  })

  // A tree neighbor sends a value in the `message` field. You can add your own fields to this message.
  node.on('tree_broadcast', () => {})

  // Add a timer here to run the gossip rounds:
  //   node.every(200, () => { … })

  // Reply with how the requested value first reached this node and how many hops it took, as in this example:
  //   { type: 'delivery_info_ok', value: 42, delivered_via: 'gossip', hops: 2 }
  node.on('delivery_info', ({ value }: { value: Value }) => {
    throw node.error(20, `Unknown value: ${JSON.stringify(value)}`)
  })

  node.on('hybrid_stats', () => {
    return { type: 'hybrid_stats_ok', tree_deliveries: 0, gossip_deliveries: 0, total: known.size }
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...known.keys()] }
  })
}
