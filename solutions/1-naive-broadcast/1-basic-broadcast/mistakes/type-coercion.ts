/** Bug: deduplicates by `String(value)`, so 1 and "1" collide and the second to arrive is lost. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const valuesByKey = new Map<string, Value>()
  let neighbors: string[] = []

  function forward(message: Value, src: string) {
    for (const neighbor of neighbors) {
      if (neighbor !== src) node.send(neighbor, { type: 'broadcast', message })
    }
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }, { src }) => {
    const key = String(message)
    if (!valuesByKey.has(key)) {
      valuesByKey.set(key, message)
      forward(message, src)
    }
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...valuesByKey.values()] }))
}
