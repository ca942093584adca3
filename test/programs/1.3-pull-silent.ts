import type { Node } from 'gossip-workbench'
export default function (node: Node) {
  const seen = new Set<number | string>()
  let neighbors: string[] = []

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })
  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('have', ({ have }, { src }) => {
    const missing = [...seen].filter((v) => have.includes(v))
    if (missing.length > 0) node.send(src, { type: 'values', missing })
  })
  node.on('values', ({ missing }) => {
    for (const v of missing) seen.add(v)
  })
  node.every(60, async () => {
    const peer = neighbors[Math.floor(node.random() * neighbors.length)]
    if (!peer) return
    node.send(peer, { type: 'have', have: [...seen] })
  })
}
