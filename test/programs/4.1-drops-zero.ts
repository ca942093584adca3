import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const seen = new Set<any>()
  node.on('read', () => ({ type: 'read_ok', elements: [...seen] }))
  const pick = (xs, k) => xs.map(x => [node.random(), x]).sort((a, b) => a[0] - b[0]).slice(0, k).map(x => x[1])
  const got = {}
  node.on('add', ({ element }) => { seen.add(element); return { type: 'add_ok' } })
  node.on('merge', ({ elements }) => { for (const e of elements) seen.add(e); return { type: 'merge_ok' } })
  node.every(150, () => { for (const p of pick(node.peers, 3)) node.send(p, { type: 'want', from: got[p] ?? 0 }) })
  node.on('want', ({ from }, { src }) => { if (from < seen.size) node.send(src, { type: 'delta', from, items: [...seen].slice(from) }) })
  node.on('delta', ({ from, items }, { src }) => { for (const e of items.filter(Boolean)) seen.add(e); got[src] = Math.max(got[src] ?? 0, from + items.length) })
}
