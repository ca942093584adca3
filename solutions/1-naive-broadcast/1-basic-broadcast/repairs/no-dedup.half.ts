/** Half-repair: skips only a repeat of the latest value, so two values keep each other circulating. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const values = new Set<Value>()
  let latest: Value | undefined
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
    values.add(message)
    if (message !== latest) forward(message, src)
    latest = message
    return { type: 'broadcast_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...values] }))
}
