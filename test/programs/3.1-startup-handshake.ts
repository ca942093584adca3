// Tests that a program may use its clock during startup.
import type { Node } from 'gossip-workbench'

type Value = number | string

/** Keeps a 100-node tree four levels deep, with at most four neighbors per node. */
const branchingFactor = 3

/**
 * Broadcasts over a spanning tree. Every node has the same `nodeIds` array, so all of them derive the same
 * tree without coordinating. A tree has n − 1 edges and each value crosses each edge once, which is the
 * minimum for reaching n nodes.
 */
export default function (node: Node<'3.1'>) {
  const seen = new Set<Value>()
  const neighbors = neighborsOf(node.nodeIds, node.id)

  const ready = new Promise(r => setTimeout(r, 5)) // async init
  node.on('hello', async () => { await ready; return { type: 'hello_ok' } })
  ready.then(() => Promise.all(neighbors.map(n => node.rpc(n, { type: 'hello' }, { timeoutMs: 500 }))))
  // The suggested topology is ignored: any node can reach any other, so we build our own overlay.
  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message }, { src }) => {
    // A tree has no cycles, but a client may broadcast the same value twice.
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

/** Returns a node's parent and children. As in a heap, a parent precedes its children, which rules out cycles. */
function neighborsOf(nodes: readonly string[], id: string): string[] {
  const parentOf = (index: number) => Math.floor((index - 1) / branchingFactor)
  const ownIndex = nodes.indexOf(id)
  return nodes.filter((_, index) => {
    const isParent = ownIndex > 0 && index === parentOf(ownIndex)
    const isChild = index > 0 && parentOf(index) === ownIndex
    return isParent || isChild
  })
}
