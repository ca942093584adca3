import type { Node } from 'gossip-workbench'

type Value = number | string

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const seen = new Set<Value>()
  let neighbors: string[] = []

  // topology: { n1: ['n2'], … }
  node.on('topology', ({ topology }) => {
    neighbors = topology[node.id] ?? []
    return { type: 'topology_ok' }
  })

  // message: 42
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and gossip it to random neighbors.')
  })

  // One gossip round: send this node's values to 2 or 3 random neighbors. The message format is up to you.
  node.every(200, () => {
    if (neighbors.length === 0) return
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
