import type { Node } from 'gossip-workbench'
export default function (node: Node) {
  const seen = new Set<any>()
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  let neighbors: string[] = []
  node.on('topology', ({ topology }) => { neighbors = topology[node.id]; return { type: 'topology_ok' } })
  const ids = new Set()
  let counter = 0
  function learn(id, message, from) {
    if (ids.has(id) || seen.has(message)) return
    ids.add(id)
    seen.add(message)
    for (const peer of neighbors) if (peer !== from) node.send(peer, { type: 'relay', id, message })
  }
  node.on('broadcast', ({ message }, { src }) => { learn(node.id + ++counter, message, src); return { type: 'broadcast_ok' } })
  node.on('relay', ({ id, message }, { src }) => learn(id, message, src))
}
