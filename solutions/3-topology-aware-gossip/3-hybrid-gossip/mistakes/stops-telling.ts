/** Bug: stops gossiping a value after 2 s, so a longer partition is never repaired. */
import type { Node } from 'gossip-workbench'

type Value = number | string
type Arrival = { via: 'tree' | 'gossip'; hops: number; at: number }
type Item = { value: Value; hops: number }

export default function (node: Node) {
  const known = new Map<Value, Arrival>()
  const index = node.nodeIds.indexOf(node.id)
  const neighbors = [2 * index + 1, 2 * index + 2, Math.floor((index - 1) / 2)].flatMap(
    (i) => node.nodeIds[i] ?? [],
  )

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message }, { src }) => {
    learn(message, 'tree', 0, src)
    return { type: 'broadcast_ok' }
  })

  node.on('tree_broadcast', ({ message, hops }, { src }) => learn(message, 'tree', hops, src))

  function learn(value: Value, via: Arrival['via'], hops: number, from: string) {
    if (known.has(value)) return
    known.set(value, { via, hops, at: node.now() })
    if (via === 'gossip') return
    for (const neighbor of neighbors) {
      if (neighbor !== from) node.send(neighbor, { type: 'tree_broadcast', message: value, hops: hops + 1 })
    }
  }

  node.every(200, () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    const items = [...known]
      .filter(([, { at }]) => node.now() - at >= 500 && node.now() - at < 2000)
      .map(([value, { hops }]) => ({ value, hops: hops + 1 }))
    if (peer !== undefined && items.length > 0) node.send(peer, { type: 'gossip', items })
  })

  node.on('gossip', ({ items }: { items: Item[] }, { src }) => {
    for (const { value, hops } of items) learn(value, 'gossip', hops, src)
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
