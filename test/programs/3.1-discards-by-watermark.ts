import type { Node } from 'gossip-workbench'
export default function (node: Node) {
  const seen = new Set<any>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  node.on('topology', () => ({ type: 'topology_ok' }))
  const ids = node.nodeIds, index = ids.indexOf(node.id)
  const neighbors = ids.filter((_, j) => Math.floor((j - 1) / 3) === index || Math.floor((index - 1) / 3) === j)
  node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors }))
  node.on('broadcast', ({ message }, { src }) => { learn(message, src); return { type: 'broadcast_ok' } })
  function learn(message, from) {
    if (seen.has(message)) return
    seen.add(message)
    for (const peer of neighbors) if (peer !== from) node.send(peer, { type: 'relay', message, seq: ++seq })
  }
  node.on('relay', (body, { src }) => {
    if (body.seq <= (lastSeq[src] ?? 0)) return
    lastSeq[src] = body.seq
    learn(body.message, src)
  })
  let seq = 0
  const lastSeq = {}
}
