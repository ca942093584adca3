/** Bug: the tree is a chain, so its depth grows linearly with the cluster size. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const ownIndex = node.nodeIds.indexOf(node.id)
  const neighbors = [node.nodeIds[ownIndex - 1], node.nodeIds[ownIndex + 1]].filter((id) => id !== undefined)

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message }, { src }) => {
    if (!seen.has(message)) {
      seen.add(message)
      for (const neighbor of neighbors) {
        if (neighbor !== src) node.send(neighbor, { type: 'broadcast', message })
      }
    }
    return { type: 'broadcast_ok' }
  })

  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
