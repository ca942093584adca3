import type { Node } from 'gossip-workbench'

type Value = number | string

/**
 * Flooding: the first time a node sees a value, it forwards it to every neighbor except the sender.
 *
 * With n nodes and E edges, a broadcast costs 2E − (n − 1) messages: one in each direction on every edge,
 * minus one for each node that skips its sender.
 *
 * This assumes that no message is lost and no node restarts, because nothing is ever sent again. Task 1.3
 * repairs both.
 */
export default function (node: Node<'1.1'>) {
  // A Set doesn't coerce its keys, so 1 and "1" stay distinct.
  const seen = new Set<Value>()
  let neighbors: string[] = []

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  // Handles both clients and neighbors. `node.send` is one-way, so only clients get the reply.
  node.on('broadcast', ({ message }, { src }) => {
    if (!seen.has(message)) {
      // Deduplication ends the flood: a copy that comes back around a cycle isn't forwarded again.
      seen.add(message)
      for (const neighbor of neighbors) {
        if (neighbor !== src) node.send(neighbor, { type: 'broadcast', message })
      }
    }
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
