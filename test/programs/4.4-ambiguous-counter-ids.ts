import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const pick = (xs, k) => xs.map(x => [node.random(), x]).sort((a, b) => a[0] - b[0]).slice(0, k).map(x => x[1])
  const store = new Map()
  const beats = (a, b) => !b || a.ts > b.ts || (a.ts === b.ts && a.node > b.node)
  node.every(200, () => { for (const p of pick(node.peers, 3)) node.send(p, { type: 'state', rows: [...store] }) })
  let mode = 'vv'
  const counts = new Map()
  const covers = (a, b) => Object.keys(b).every(c => (a[c] ?? 0) >= b[c])
  function put(k, v) {
    const old = store.get(k) ?? []
    if (mode === 'lww') { if (beats(v, old[0])) store.set(k, [v]) }
    else if (!old.some(o => covers(o.vc, v.vc))) store.set(k, [...old.filter(o => !covers(v.vc, o.vc)), v])
  }
  node.on('set_mode', (b) => { mode = b.mode; return { type: 'set_mode_ok' } })
  node.on('vv_write', ({ key, value, context }, { src }) => {
    const id = src + key, n = (counts.get(id) ?? 0) + 1
    counts.set(id, n)
    const vc = { ...context, [src]: n }, now = node.now() / 1000, last = store.get(key)?.[0].ts ?? 0
    put(key, { value, vc, node: node.id, ts: now > last ? now : last + 1e-6 })
    return { type: 'vv_write_ok', vc }
  })
  node.on('vv_read', ({ key }) => ({ type: 'vv_read_ok', values: (store.get(key) ?? []).map(({ value, vc }) => ({ value, vc })) }))
  node.on('state', ({ rows }) => { for (const [k, vs] of rows) for (const v of vs) put(k, v) })
}
