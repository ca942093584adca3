/** Bug: each node roots the tree at itself, so nodes disagree on its edges and values miss some nodes. */
import type { Node } from 'gossip-workbench'

type Topology = { [node: string]: string[] }

export default function (node: Node) {
  const seen = new Set<number | string>()
  let treeNeighbors: string[] = []

  node.on('topology', ({ topology }) => {
    const tree = spanningTree(topology, node.id)
    treeNeighbors = tree[node.id] ?? []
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

function spanningTree(topology: Topology, root: string): Topology {
  const tree: Topology = { [root]: [] }
  const visit = (current: string) => {
    for (const next of topology[current] ?? []) {
      if (tree[next] !== undefined) continue
      tree[next] = [current]
      tree[current]?.push(next)
      visit(next)
    }
  }
  visit(root)
  return tree
}
