/**
 * Bug: repair runs only from lower-ranked to higher-ranked nodes, so values lost in the other direction are
 * never resent.
 */
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node) {
  const seen = new Set<Value>()
  let neighbors: string[] = []
  const rank = (id: string) => node.nodeIds.indexOf(id)

  function learn(messages: Value[], src: string) {
    const newValues = messages.filter((message) => !seen.has(message))
    for (const message of newValues) seen.add(message)
    for (const neighbor of neighbors) {
      if (neighbor !== src && newValues.length > 0)
        node.send(neighbor, { type: 'values', messages: newValues })
    }
  }

  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  node.on('broadcast', ({ message }, { src }) => {
    learn([message], src)
    return { type: 'broadcast_ok' }
  })

  node.on('values', ({ messages }, { src }) => learn(messages, src))

  node.every(500, () => {
    for (const neighbor of neighbors) {
      if (rank(node.id) < rank(neighbor)) node.send(neighbor, { type: 'values', messages: [...seen] })
    }
  })

  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}
