import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const added = new Set(), removed = new Set()
  const state = () => ({add_set:[...added], remove_set:[...added].filter(e => removed.has(e))})
  const merge = b => { for (const e of b.add_set) added.add(e); for (const e of b.remove_set) removed.add(e) }
  node.on('add', ({element}) => { added.add(element); return {type:'add_ok'} })
  node.on('remove', ({element}) => {
    if (!added.has(element) || removed.has(element)) throw node.error(20)
    removed.add(element); return {type:'remove_ok'} })
  node.on('merge', b => { merge(b); return {type:'merge_ok'} })
  node.on('read', () => ({type:'read_ok', elements:[...added].filter(e => !removed.has(e))}))
  node.on('push', (b, {src}) => { merge(b); node.send(src, {type:'merge', ...state()}) })
  node.every(150, () => { if (node.peers.length) node.send(node.peers[Math.floor(Math.random()*node.peers.length)], {type:'push', ...state()}) })
}
