/** Bug: keeps one signed entry per node and merges by maximum, so the copy from before a decrement wins. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const counts: Record<string, number> = {}

  node.on('add', ({ delta }) => {
    counts[node.id] = (counts[node.id] ?? 0) + delta
    return { type: 'add_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', value: Object.values(counts).reduce((a, b) => a + b, 0) }))

  node.on('gossip', (body) => {
    for (const id of Object.keys(body.counts)) counts[id] = Math.max(counts[id] ?? 0, body.counts[id])
  })

  node.every(500, () => {
    for (const peer of node.peers) node.send(peer, { type: 'gossip', counts })
  })
}
