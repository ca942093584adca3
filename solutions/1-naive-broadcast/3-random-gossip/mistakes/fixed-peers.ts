/** Bug: always gossips to the first three neighbors, so most nodes in a dense graph receive nothing. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const seen = new Set<number | string>()
  let peers: string[] = []

  node.on('topology', ({ topology }) => {
    peers = (topology[node.id] ?? []).slice(0, 3)
    return { type: 'topology_ok' }
  })

  node.every(200, () => {
    for (const peer of peers) node.send(peer, { type: 'gossip', messages: [...seen] })
  })

  node.on('gossip', ({ messages }) => {
    for (const message of messages) seen.add(message)
  })

  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
