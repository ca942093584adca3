/** Bug: stores only values from neighbors, so `read` omits values that clients sent to this node. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  const received: Value[] = []
  let neighbors: string[] = []

  function forward(message: Value, src: string) {
    for (const neighbor of neighbors) {
      if (neighbor !== src) node.send(neighbor, { type: 'forward', message })
    }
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
    return { type: 'broadcast_ok' }
  })

  node.on('forward', ({ message }, { src }) => {
    if (seen.has(message)) return
    seen.add(message)
    received.push(message)
    forward(message, src)
  })

  node.on('read', () => ({ type: 'read_ok', messages: received }))
}
