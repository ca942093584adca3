/** Bug: stops gossiping a value after 2 s, so a longer partition is never repaired. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  /** When each value arrived. */
  const known = new Map<Value, number>()
  const index = node.nodeIds.indexOf(node.id)
  const neighbors = [2 * index + 1, 2 * index + 2, Math.floor((index - 1) / 2)].flatMap(
    (i) => node.nodeIds[i] ?? [],
  )

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message }, { src }) => {
    learn(message, 'tree', src)
    return { type: 'broadcast_ok' }
  })

  node.on('tree_broadcast', ({ message }, { src }) => learn(message, 'tree', src))

  function learn(value: Value, via: 'tree' | 'gossip', from: string) {
    if (known.has(value)) return
    known.set(value, node.now())
    if (via === 'gossip') return
    for (const neighbor of neighbors) {
      if (neighbor !== from) node.send(neighbor, { type: 'tree_broadcast', message: value })
    }
  }

  node.every(200, () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    const items = [...known]
      .filter(([, at]) => node.now() - at >= 500 && node.now() - at < 2000)
      .map(([value]) => value)
    if (peer !== undefined && items.length > 0) node.send(peer, { type: 'gossip', items })
  })

  node.on('gossip', ({ items }: { items: Value[] }, { src }) => {
    for (const value of items) learn(value, 'gossip', src)
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...known.keys()] }))
}
