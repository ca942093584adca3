/** Builds no tree. The origin sends each value to every other node, which takes n − 1 forwards but ignores the edges. */
import type { Node } from 'gossip-workbench'

export default function (node: Node<'1.2'>) {
  const seen = new Set<number | string>()

  node.on('broadcast', ({ message }) => {
    seen.add(message)
    for (const peer of node.peers) node.send(peer, { type: 'value', message })
    return { type: 'broadcast_ok' }
  })

  node.on('value', ({ message }) => {
    seen.add(message)
  })

  node.on('topology', () => ({ type: 'topology_ok' }))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
