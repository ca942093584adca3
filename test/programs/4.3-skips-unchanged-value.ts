import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const pick = (xs, k) => xs.map(x => [node.random(), x]).sort((a, b) => a[0] - b[0]).slice(0, k).map(x => x[1])
  const store = new Map()
  const beats = (a, b) => !b || a.ts > b.ts || (a.ts === b.ts && a.node > b.node)
  node.every(200, () => { for (const p of pick(node.peers, 3)) node.send(p, { type: 'state', rows: [...store] }) })
  let high = 0
  function put(k, e) { high = Math.max(high, e.ts); if (beats(e, store.get(k))) store.set(k, e) }
  node.on('write', ({ key, value }) => { const now = node.now() / 1000; const ts = now > high ? now : high + Math.max(1e-6, high * 1e-15); put(key, { value, ts, node: node.id }); return { type: 'write_ok', ts } })
  node.on('kv_read', ({ key }) => { const e = store.get(key); if (!e) throw node.error(20); return { type: 'kv_read_ok', key, value: e.value, ts: e.ts } })
  node.on('kv_merge', ({ entries }) => { for (const [k, e] of Object.entries(entries)) put(k, e); return { type: 'kv_merge_ok' } })
  node.on('state', ({ rows }) => { for (const [k, e] of rows) if (store.get(k)?.value !== e.value) put(k, e) })
}
