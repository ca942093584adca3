/** A relay delays its ack until just before its own timeout, so it can still crash between the two. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const neighbors = neighborsOf(node.nodeIds, node.id)
  const seen = new Set<Value>()

  async function forward(message: Value, neighbor: string) {
    try {
      await node.rpc(neighbor, { type: 'broadcast', message }, { timeoutMs: 500 })
    } catch {
      for (const id of nodesBehind(node.nodeIds, neighbor, node.id))
        node.send(id, { type: 'direct', message })
    }
  }

  node.on('broadcast', async ({ message }, { src }) => {
    const others = seen.has(message) ? [] : neighbors.filter((id) => id !== src)
    seen.add(message)
    for (const id of others) void forward(message, id)
    if (!neighbors.includes(src)) return { type: 'broadcast_ok' }
    await new Promise((resolve) => setTimeout(resolve, 450))
    return { type: 'broadcast_ack', message }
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

function nodesBehind(ids: readonly string[], neighbor: string, self: string): string[] {
  const next = neighborsOf(ids, neighbor).filter((id) => id !== self)
  return next.flatMap((id) => [id, ...nodesBehind(ids, id, neighbor)])
}
