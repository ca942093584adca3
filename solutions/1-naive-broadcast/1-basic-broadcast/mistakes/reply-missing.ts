/** Bug: the `broadcast` handler returns nothing, so clients time out waiting for `broadcast_ok`. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  const forward = (message: Value, src: string) => {
    for (const neighbor of neighbors) {
      if (neighbor !== src) node.send(neighbor, { type: 'broadcast', message })
    }
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }, { src }) => {
    if (seen.has(message)) return
    seen.add(message)
    forward(message, src)
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
