import type { Node } from 'gossip-workbench'
export default function (node: Node) {
  const seen = new Set<number | string>()
  let neighbors: string[] = []
  let busy = false
  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })
  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('pull', ({ have }) => {
    return { type: 'pull_ok', missing: [...seen].filter((v) => !have.includes(v)) }
  })
  node.every(60, async () => {
    const peer = neighbors[Math.floor(node.random() * neighbors.length)]
    if (!peer) return
    if (busy) return
    busy = true
    try {
      const reply = await node.rpc(peer, { type: 'pull', have: [...seen] }, { timeoutMs: 100 })
      for (const v of reply.missing) seen.add(v)
      busy = false
    } catch {}
  })
}
