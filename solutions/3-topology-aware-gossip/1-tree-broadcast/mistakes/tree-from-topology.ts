/**
 * Bug: builds a BFS tree over the suggested topology, as in task 1.2. That fails when the topology is a line,
 * a star or disconnected.
 */
import type { Node } from 'gossip-workbench'

type Value = number | string
type Topology = { [node: string]: string[] }

export default function (node: Node) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  node.on('topology', ({ topology }: { topology: Topology }) => {
    const [root = node.id] = Object.keys(topology)
    const parents = new Map<string, string | undefined>([[root, undefined]])
    for (const parent of parents.keys()) {
      for (const child of topology[parent] ?? []) if (!parents.has(child)) parents.set(child, parent)
    }
    neighbors = (topology[node.id] ?? []).filter(
      (peer) => parents.get(peer) === node.id || parents.get(node.id) === peer,
    )
    return { type: 'topology_ok' }
  })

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
