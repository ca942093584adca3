import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const rows = { [node.id]: { seq: 0, sum: 0 } }
  node.on('add', ({ delta }) => { const r = rows[node.id]; r.seq++; r.sum += delta; return { type: 'add_ok' } })
  node.on('read', () => ({ type: 'read_ok', value: Object.values(rows).reduce((a, r) => a + r.sum, 0) }))
  node.on('row', ({ seq, sum }, { src }) => { if (seq > (rows[src]?.seq ?? 0)) rows[src] = { seq, sum }; return { type: 'row_ok' } })
  const acked = {}
  node.every(300, () => {
    const { seq, sum } = rows[node.id]
    for (const p of node.peers) if (acked[p] !== sum) node.rpc(p, { type: 'row', seq, sum }).then(() => { acked[p] = sum }, () => {})
  })
}
