/** Bug: indexes into `node.peers`, which omits the node itself, so each node computes a different tree. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const ownIndex = node.nodeIds.indexOf(node.id)
  const neighbors = [2 * ownIndex + 1, 2 * ownIndex + 2, Math.floor((ownIndex - 1) / 2)].flatMap(
    (index) => node.peers[index] ?? [],
  )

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
