/** Bug: acks the acks too, so neighbors exchange `broadcast_ok` messages forever. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  function forward(message: Value, src: string) {
    for (const neighbor of neighbors) {
      if (neighbor !== src) node.send(neighbor, { type: 'broadcast', message })
    }
  }

  function acknowledge(peer: string) {
    node.send(peer, { type: 'broadcast_ok' })
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }, { src }) => {
    if (!seen.has(message)) {
      seen.add(message)
      forward(message, src)
    }
    if (!node.peers.includes(src)) return { type: 'broadcast_ok' }
    acknowledge(src)
  })

  node.on('broadcast_ok', (_body, { src }) => acknowledge(src))

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
