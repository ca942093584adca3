import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const neighbors = treeNeighbors(node.nodeIds, node.id)

  // Send to `to`. If it doesn't ack, do its job for it.
  async function forward(to: string, from: string, message: Value) {
    try {
      await node.rpc(to, { type: 'broadcast', message, from }, { timeoutMs: 500 })
    } catch {
      const behind = treeNeighbors(node.nodeIds, to).filter((n) => n !== from)
      await Promise.all(behind.map((n) => forward(n, to, message)))
    }
  }

  node.on('topology', () => ({ type: 'topology_ok' }))

  node.on('broadcast', ({ message, from }, { src }) => {
    if (!seen.has(message)) {
      seen.add(message)
      for (const n of neighbors) if (n !== from) forward(n, node.id, message)
    }
    return src.startsWith('c') ? { type: 'broadcast_ok' } : { type: 'broadcast_ack', message }
  })

  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}

function treeNeighbors(ids: readonly string[], id: string, k = 4): string[] {
  const i = ids.indexOf(id)
  const out = ids.slice(k * i + 1, k * i + k + 1)
  if (i > 0) out.push(ids[Math.floor((i - 1) / k)])
  return out
}
