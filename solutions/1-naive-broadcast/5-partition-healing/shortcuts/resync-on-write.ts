/** Floods the whole set whenever it grows, and has no timer. Nothing repairs a partition that heals after the last write. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node<'1.5'>) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  function merge(values: Value[]) {
    const sizeBefore = seen.size
    for (const value of values) seen.add(value)
    if (seen.size === sizeBefore) return
    for (const neighbor of neighbors) node.send(neighbor, { type: 'sync', messages: [...seen] })
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }) => {
    merge([message])
    return { type: 'broadcast_ok' }
  })

  node.on('sync', ({ messages }) => merge(messages))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
