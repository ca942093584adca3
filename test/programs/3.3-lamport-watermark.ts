export default function (node: any) {
  const seen = new Set(),
    log = []
  let nb = [],
    onNew = (v, s) => {}
  function add(v, s?) {
    if (seen.has(v)) return
    seen.add(v)
    log.push(v)
    onNew(v, s)
  }
  node.on('topology', ({ topology }) => {
    nb = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })
  node.on('broadcast', ({ message }) => {
    add(message)
    return { type: 'broadcast_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', messages: log }))
  const i = node.nodeIds.indexOf(node.id),
    links = node.nodeIds.slice(4 * i + 1, 4 * i + 5)
  if (i) links.push(node.nodeIds[(i - 1) >> 2])
  onNew = (message, s) => {
    for (const l of links) if (l !== s) node.send(l, { type: 'tree_broadcast', message })
  }
  node.on('tree_broadcast', ({ message }, { src }) => {
    add(message, src)
  })
  let clock = 0
  const ts = new Map(),
    c = {},
    t = onNew
  onNew = (v, s) => {
    ts.set(v, ++clock)
    t(v, s)
  }
  node.every(700, async () => {
    const p = node.peers[Math.floor(node.random() * node.peers.length)]
    if (!p) return
    try {
      const r = await node.rpc(p, { type: 'f', since: c[p] ?? 0 })
      for (const x of r.v) add(x, p)
      c[p] = clock = Math.max(clock, r.clock)
    } catch {}
  })
  node.on('f', ({ since }) => ({ type: 'f_ok', clock, v: log.filter((x) => ts.get(x) > since) }))
}
