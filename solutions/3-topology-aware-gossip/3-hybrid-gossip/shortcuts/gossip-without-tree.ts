/** Gossip repairs losses, but there is no tree: the origin sends each value to every peer. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()

  node.every(250, () => {
    const peer = node.peers[Math.floor(node.random() * node.peers.length)]
    if (peer !== undefined) node.send(peer, { type: 'gossip', values: [...seen] })
  })
  node.on('gossip', ({ values }) => {
    for (const value of values) seen.add(value)
  })
  node.on('broadcast', ({ message }) => {
    if (!seen.has(message))
      for (const peer of node.peers) node.send(peer, { type: 'tree_broadcast', message })
    seen.add(message)
    return { type: 'broadcast_ok' }
  })
  node.on('tree_broadcast', ({ message }) => void seen.add(message))
  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
