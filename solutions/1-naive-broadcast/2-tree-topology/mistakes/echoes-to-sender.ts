/** Bug: also forwards each value back to its sender, which doubles the message count. */
import type { Node } from 'gossip-workbench'

type Topology = { [node: string]: string[] }

export default function (node: Node) {
  const seen = new Set<number | string>()
  const treeNeighbors: string[] = []

  node.on('topology', ({ topology }) => {
    const parents = parentsFrom(topology, Object.keys(topology)[0] as string)
    for (const [child, parent] of parents) {
      if (child === node.id && parent !== '') treeNeighbors.push(parent)
      if (parent === node.id) treeNeighbors.push(child)
    }
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }) => {
    if (!seen.has(message)) {
      seen.add(message)
      for (const neighbor of treeNeighbors) node.send(neighbor, { type: 'broadcast', message })
    }
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}

function parentsFrom(topology: Topology, root: string): Map<string, string> {
  const parents = new Map([[root, '']])
  const queue = [root]
  for (let current = queue.shift(); current !== undefined; current = queue.shift()) {
    for (const next of topology[current] ?? []) {
      if (parents.has(next)) continue
      parents.set(next, current)
      queue.push(next)
    }
  }
  return parents
}
