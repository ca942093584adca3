import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const pick = (xs, k) => xs.map(x => [node.random(), x]).sort((a, b) => a[0] - b[0]).slice(0, k).map(x => x[1])
  node.every(200, () => { for (const p of pick(node.peers, 3)) node.send(p, { type: 'state', rows: [...store] }) })
  const store = new Map()
  const row = (e) => { if (!store.has(e)) store.set(e, { adds: {}, gone: {} }); return store.get(e) }
  const live = (r) => r && Object.keys(r.adds).some(n => r.adds[n] > (r.gone[n] ?? 0))
  const join = (a, b) => { for (const n in b) a[n] = Math.max(a[n] ?? 0, b[n]) }
  node.on('add', ({ element }) => { const r = row(element); r.adds[node.id] = node.now(); return { type: 'add_ok' } })
  node.on('remove', ({ element }) => { const r = store.get(element); if (!live(r)) throw node.error(20); r.gone = { ...r.adds }; return { type: 'remove_ok' } })
  node.on('read', () => ({ type: 'read_ok', elements: [...store.keys()].filter(e => live(store.get(e))) }))
  node.on('state', ({ rows }) => { for (const [e, r] of rows) { join(row(e).adds, r.adds); join(row(e).gone, r.gone) } })
}
