/** Walks through its neighbors in list order, from a position that depends on its ID. */
import type { Node } from 'gossip-workbench'

export default function (node: Node<'1.3'>) {
  const seen = new Set<number | string>()
  let neighbors: string[] = []
  let turn = node.nodeIds.indexOf(node.id)

  node.every(200, () => {
    for (let sent = 0; sent < Math.min(3, neighbors.length); sent++)
      node.send(neighbors[turn++ % neighbors.length] as string, { type: 'gossip', values: [...seen] })
  })
  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })
  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  node.on('gossip', ({ values }) => {
    for (const value of values) seen.add(value)
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
