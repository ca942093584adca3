import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const rows = {[node.id]: {ver:0, sum:0}}
  node.on('add', ({delta}) => { const r = rows[node.id]; r.ver++; r.sum = (r.sum + delta) | 0; return {type:'add_ok'} })
  node.on('read', () => ({type:'read_ok', value:Object.values(rows).reduce((a, r) => a + r.sum, 0)}))
  node.on('gossip', b => { for (const n in b.rows) if (!rows[n] || b.rows[n].ver > rows[n].ver) rows[n] = b.rows[n] })
  node.every(500, () => { for (const p of node.peers) node.send(p, {type:'gossip', rows}) })
}
