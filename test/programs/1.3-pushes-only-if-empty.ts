// A node pushes its set for four rounds after a client's broadcast, but only if that set was empty.
import type { Node } from 'gossip-workbench'
export default function (node: Node) {
  const seen = new Set<number | string>()
  let rounds = 0
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('broadcast', ({ message }) => {
    if (seen.size === 0) rounds = 4
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  node.on('push', ({ values }) => {
    for (const value of values) seen.add(value)
  })
  node.every(100, () => {
    if (rounds === 0) return
    rounds--
    for (const peer of node.peers) node.send(peer, { type: 'push', values: [...seen] })
  })
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
