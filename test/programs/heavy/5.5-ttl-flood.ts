// Heavy: each round floods the node's own counter to all peers with a hop limit (TTL 4) and no dedup. Finite, and correct.
export default function (node: any) {
  const c = new Map<string, { v: number; sum: number }>([[node.id, { v: 0, sum: 0 }]])
  node.on('add', ({ delta }: any) => {
    const m = c.get(node.id)!
    c.set(node.id, { v: m.v + 1, sum: m.sum + delta })
    return { type: 'add_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', value: [...c.values()].reduce((s, x) => s + x.sum, 0) }))
  node.on('rumor', ({ origin, state, ttl }: any, { src }: any) => {
    if (state.v > (c.get(origin)?.v ?? -1)) c.set(origin, state)
    if (ttl > 1)
      for (const p of node.peers) if (p !== src) node.send(p, { type: 'rumor', origin, state, ttl: ttl - 1 })
  })
  node.every(200, () => {
    for (const p of node.peers)
      node.send(p, { type: 'rumor', origin: node.id, state: c.get(node.id), ttl: 4 })
  })
}
