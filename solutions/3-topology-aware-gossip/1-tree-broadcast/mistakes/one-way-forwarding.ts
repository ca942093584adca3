/** Bug: forwards only to children, so a value reaches every node only if it starts at the root. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const neighbors = neighborsOf(node.nodeIds, node.id)
  const ownIndex = node.nodeIds.indexOf(node.id)
  const children = neighbors.filter((id) => node.nodeIds.indexOf(id) > ownIndex)

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message }) => {
    if (!seen.has(message)) {
      seen.add(message)
      for (const neighbor of children) {
        node.send(neighbor, { type: 'broadcast', message })
      }
    }
    return { type: 'broadcast_ok' }
  })

  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}

function neighborsOf(nodes: readonly string[], id: string): string[] {
  const index = nodes.indexOf(id)
  const indexes = [2 * index + 1, 2 * index + 2]
  if (index > 0) indexes.push(Math.floor((index - 1) / 2))
  return indexes.flatMap((i) => nodes[i] ?? [])
}
