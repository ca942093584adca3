/** Bug: sorting with a random comparator is a biased shuffle, so some neighbors are picked far more often. */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }) => {
    seen.add(message)
    return { type: 'broadcast_ok' }
  })

  node.on('gossip', ({ messages }) => {
    for (const message of messages) seen.add(message)
  })

  node.every(200, () => {
    if (seen.size === 0) return
    const shuffled = [...neighbors].sort(() => node.random() - 0.5)
    for (const peer of shuffled.slice(0, 3)) node.send(peer, { type: 'gossip', messages: [...seen] })
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
