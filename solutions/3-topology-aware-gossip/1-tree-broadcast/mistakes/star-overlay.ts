/** Bug: the tree is a star, so the hub has to send every value to every node. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const [hub = node.id] = node.nodeIds
  const neighbors = node.id === hub ? [...node.peers] : [hub]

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
