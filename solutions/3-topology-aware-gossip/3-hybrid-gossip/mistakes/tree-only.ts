/** Bug: no gossip, so values lost to a dropped message or a crashed node are never repaired. */
import type { Node } from 'gossip-workbench'

type Value = number | string
type Arrival = { hops: number }

export default function (node: Node) {
  const known = new Map<Value, Arrival>()
  const index = node.nodeIds.indexOf(node.id)
  const neighbors = [2 * index + 1, 2 * index + 2, Math.floor((index - 1) / 2)].flatMap(
    (i) => node.nodeIds[i] ?? [],
  )

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message }, { src }) => {
    learn(message, 0, src)
    return { type: 'broadcast_ok' }
  })

  node.on('tree_broadcast', ({ message, hops }, { src }) => learn(message, hops, src))

  function learn(value: Value, hops: number, from: string) {
    if (known.has(value)) return
    known.set(value, { hops })
    for (const neighbor of neighbors) {
      if (neighbor !== from) node.send(neighbor, { type: 'tree_broadcast', message: value, hops: hops + 1 })
    }
  }

  node.on('delivery_info', ({ value }) => {
    const arrival = known.get(value)
    if (arrival === undefined) throw node.error(20, 'unknown value')
    return { type: 'delivery_info_ok', value, delivered_via: 'tree', hops: arrival.hops }
  })

  node.on('hybrid_stats', () => ({
    type: 'hybrid_stats_ok',
    tree_deliveries: known.size,
    gossip_deliveries: 0,
    total: known.size,
  }))

  node.on('read', () => ({ type: 'read_ok', messages: [...known.keys()] }))
}
