/** Bug: samples neighbors with replacement, so a round can pick the same one twice. */
import type { Node } from 'gossip-workbench'

export default function (node: Node) {
  const seen = new Set<number | string>()
  let neighbors: string[] = []

  const randomNeighbor = () => neighbors[Math.floor(node.random() * neighbors.length)]

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.every(200, () => {
    const fanout = Math.min(3, neighbors.length)
    for (let i = 0; i < fanout; i++) {
      const peer = randomNeighbor()
      if (peer !== undefined) node.send(peer, { type: 'gossip', messages: [...seen] })
    }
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
