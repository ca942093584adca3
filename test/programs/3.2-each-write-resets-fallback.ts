import type { Node } from 'gossip-workbench'
export default function (node: Node) {
  const seen = new Set<any>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('topology', () => ({ type: 'topology_ok' }))
  const ids = node.nodeIds, index = ids.indexOf(node.id)
  const neighbors = ids.filter((_, j) => Math.floor((j - 1) / 3) === index || Math.floor((index - 1) / 3) === j)
  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))
  let timer
  const waiting = new Map()
  function forward(message, origin, from) {
    for (const peer of neighbors) if (peer !== from) node.send(peer, { type: 'relay', message, origin })
  }
  node.on('broadcast', ({ message }) => {
    if (seen.has(message)) return { type: 'broadcast_ok' }
    seen.add(message)
    waiting.set(message, new Set(node.peers))
    forward(message, node.id, null)
    timer?.cancel()
    timer = node.every(300, () => {
      for (const [message, peers] of waiting) for (const peer of peers) node.send(peer, { type: 'relay', message, origin: node.id, direct: true })
    })
    return { type: 'broadcast_ok' }
  })
  node.on('relay', ({ message, origin, direct }, { src }) => {
    if (!seen.has(message) && !direct) forward(message, origin, src)
    seen.add(message)
    node.send(origin, { type: 'broadcast_ack', message })
  })
  node.on('broadcast_ack', ({ message }, { src }) => { waiting.get(message)?.delete(src) })
}
