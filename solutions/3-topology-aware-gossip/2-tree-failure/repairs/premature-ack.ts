/** Repair: every node acks to the origin, which sends the value directly to the nodes that haven't. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const neighbors = neighborsOf(node.nodeIds, node.id)
  const seen = new Set<Value>()

  /** For each value that started here, the nodes that haven't acked it. */
  const unacked = new Map<Value, Set<string>>()

  node.on('broadcast', ({ message, origin = node.id }, { src }) => {
    if (origin !== node.id) node.send(origin, { type: 'broadcast_ack', message })
    if (seen.has(message)) return { type: 'broadcast_ok' }
    seen.add(message)
    for (const id of neighbors) if (id !== src) node.send(id, { type: 'broadcast', message, origin })
    if (origin === node.id) {
      unacked.set(message, new Set(node.peers))
      node.after(500, () => {
        for (const id of unacked.get(message) ?? []) node.send(id, { type: 'direct', message })
        unacked.delete(message)
      })
    }
    return { type: 'broadcast_ok' }
  })

  node.on('broadcast_ack', ({ message }, { src }) => void unacked.get(message)?.delete(src))
  node.on('direct', ({ message }) => void seen.add(message))
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}

/** A binary tree, where index i has children 2i + 1 and 2i + 2. */
function neighborsOf(ids: readonly string[], id: string): string[] {
  const index = ids.indexOf(id)
  return [Math.floor((index - 1) / 2), 2 * index + 1, 2 * index + 2].flatMap((i) => ids[i] ?? [])
}
