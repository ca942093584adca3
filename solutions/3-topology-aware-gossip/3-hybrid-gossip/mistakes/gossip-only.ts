/** Bug: no tree. Gossip delivers every value, but takes several rounds. */
import type { Node } from 'gossip-workbench'

type Value = number | string
type Arrival = { via: 'tree' | 'gossip'; hops: number; at: number }
type Item = { value: Value; hops: number }

export default function (node: Node) {
  const known = new Map<Value, Arrival>()

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message }) => {
    learn(message, 'tree', 0)
    return { type: 'broadcast_ok' }
  })

  function learn(value: Value, via: Arrival['via'], hops: number) {
    if (!known.has(value)) known.set(value, { via, hops, at: node.now() })
  }

  node.every(200, () => {
    const candidates = [...node.peers]
    const items = [...known].map(([value, { hops }]) => ({ value, hops: hops + 1 }))
    for (let remaining = 2; remaining > 0 && candidates.length > 0 && items.length > 0; remaining--) {
      const [peer = ''] = candidates.splice(Math.floor(node.random() * candidates.length), 1)
      node.send(peer, { type: 'gossip', items })
    }
  })

  node.on('gossip', ({ items }: { items: Item[] }) => {
    for (const { value, hops } of items) learn(value, 'gossip', hops)
  })

  node.on('delivery_info', ({ value }) => {
    const arrival = known.get(value)
    if (arrival === undefined) throw node.error(20, 'unknown value')
    return { type: 'delivery_info_ok', value, delivered_via: arrival.via, hops: arrival.hops }
  })

  node.on('hybrid_stats', () => {
    const byTree = [...known.values()].filter(({ via }) => via === 'tree').length
    return {
      type: 'hybrid_stats_ok',
      tree_deliveries: byTree,
      gossip_deliveries: known.size - byTree,
      total: known.size,
    }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...known.keys()] }))
}
