import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const seen = new Set<any>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('topology', () => ({ type: 'topology_ok' }))
  const ids = [...node.nodeIds].sort()
  const me = ids.indexOf(node.id)
  const arity = 4
  const tree = ids.filter((_, i) => Math.floor((i - 1) / arity) === me || i === Math.floor((me - 1) / arity))
  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors: tree }))
  const waiting = new Map()
  node.on('broadcast', ({ message }) => {
    if (!seen.has(message)) {
      seen.add(message)
      const left = new Set(node.peers)
      waiting.set(message, left)
      for (const p of tree) node.send(p, { type: 'relay', message, origin: node.id })
      node.after(65, () => { for (const p of left) node.send(p, { type: 'relay', message, origin: node.id, direct: true }) })
    }
    return { type: 'broadcast_ok' }
  })
  node.on('relay', ({ message, origin, direct }, { src }) => {
    if (!seen.has(message) && !direct) for (const p of tree) if (p !== src) node.send(p, { type: 'relay', message, origin })
    seen.add(message)
    node.send(origin, { type: 'broadcast_ack', message })
  })
  node.on('broadcast_ack', ({ message }, { src }) => { waiting.get(message)?.delete(src) })
}
