/** Bug: sends each value immediately in a batch of one, which saves no messages. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  function learn(value: Value, src: string) {
    if (seen.has(value)) return
    seen.add(value)
    for (const neighbor of neighbors) {
      if (neighbor !== src) node.send(neighbor, { type: 'batch', messages: [value] })
    }
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('configure', () => ({ type: 'configure_ok' }))

  node.on('broadcast', ({ message }, { src }) => {
    learn(message, src)
    return { type: 'broadcast_ok' }
  })

  node.on('batch', ({ messages }, { src }) => {
    for (const value of messages) learn(value, src)
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
