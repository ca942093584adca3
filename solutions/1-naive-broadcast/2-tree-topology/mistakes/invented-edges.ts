/** Bug: builds a binary tree from the node order, using edges that aren't in the topology. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const seen = new Set<number | string>()
  let treeNeighbors: string[] = []

  node.on('topology', ({ topology }) => {
    const nodeIds = Object.keys(topology)
    const index = nodeIds.indexOf(node.id)
    const parent = index === 0 ? undefined : nodeIds[Math.floor((index - 1) / 2)]
    treeNeighbors = [parent, nodeIds[2 * index + 1], nodeIds[2 * index + 2]].filter((id) => id !== undefined)
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }, { src }) => {
    if (!seen.has(message)) {
      seen.add(message)
      for (const neighbor of treeNeighbors) {
        if (neighbor !== src) node.send(neighbor, { type: 'broadcast', message })
      }
    }
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
