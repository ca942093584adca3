import type { Node } from 'gossip-workbench'

type Value = number | string
type Arrival = { via: 'tree' | 'gossip'; hops: number }

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  // How each value first arrived.
  const known = new Map<Value, Arrival>()

  node.on('topology', () => {
    return { type: 'topology_ok' }
  })

  // Request: { message: 42 }, from a client.
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and send a tree_broadcast to your neighbors.')
  })

  // Request: { message: 42 } plus any fields you add, from a tree neighbor.
  node.on('tree_broadcast', () => {})

  // Add gossip rounds here: node.every(200, () => { … })

  // value: 42 → delivered_via: 'gossip', hops: 2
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
