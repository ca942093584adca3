/** Bug: deduplication entries expire after 500 ms, so a repeated broadcast floods the network again. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const values = new Set<Value>()
  const recent = new Set<Value>()
  let neighbors: string[] = []

  function forward(message: Value, src: string) {
    for (const to of neighbors) if (to !== src) node.send(to, { type: 'broadcast', message })
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }, { src }) => {
    values.add(message)
    if (!recent.has(message)) {
      recent.add(message)
      node.after(500, () => recent.delete(message))
      forward(message, src)
    }
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...values] }))
}
