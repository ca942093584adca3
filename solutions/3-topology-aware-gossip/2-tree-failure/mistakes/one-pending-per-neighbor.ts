/** Bug: a node remembers only the last value that it sent to each neighbor, so it ignores the ack of an earlier one. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const neighbors = neighborsOf(node.nodeIds, node.id)
  const seen = new Set<Value>()
  const pending = new Map<string, { message: Value; onAck(): void }>()

  function forward(message: Value, neighbor: string) {
    return new Promise<void>((onAck) => {
      pending.set(neighbor, { message, onAck })
      node.send(neighbor, { type: 'broadcast', message })
      node.after(600, () => {
        if (pending.get(neighbor)?.message !== message) return
        for (const peer of node.peers) node.send(peer, { type: 'direct', message })
      })
    })
  }

  node.on('broadcast', ({ message }, { src }) => {
    const others = seen.has(message) ? [] : neighbors.filter((id) => id !== src)
    seen.add(message)
    void Promise.all(others.map((id) => forward(message, id))).then(() => {
      if (neighbors.includes(src)) node.send(src, { type: 'broadcast_ack', message })
    })
    return { type: 'broadcast_ok' }
  })

  node.on('broadcast_ack', ({ message }, { src }) => {
    if (pending.get(src)?.message !== message) return
    pending.get(src)?.onAck()
    pending.delete(src)
  })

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
