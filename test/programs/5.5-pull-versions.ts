import type { Node } from 'gossip-workbench'
export default function (node: Node) {
  const counts: Record<string, { version: number; sum: number }> = {}
  function merge(other: typeof counts) {
    for (const [id, entry] of Object.entries(other))
      if (entry.version > (counts[id]?.version ?? 0)) counts[id] = entry
  }
  node.on('add', ({ delta }) => {
    const { version, sum } = counts[node.id] ?? { version: 0, sum: 0 }
    counts[node.id] = { version: version + 1, sum: sum + delta }
    return { type: 'add_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', value: Object.values(counts).reduce((t, e) => t + e.sum, 0) }))
  node.on('pull', ({ versions }) => {
    const newer = Object.entries(counts).filter(([id]) => !(id in versions))
    return { type: 'pull_ok', counts: Object.fromEntries(newer) }
  })
  node.every(200, () => {
    for (const peer of node.peers)
      node.rpc(peer, { type: 'pull', versions: Object.fromEntries(Object.entries(counts).map(([id, e]) => [id, e.version])) })
        .then((reply) => merge(reply.counts), () => {})
  })
}
