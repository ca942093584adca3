import type { Node } from 'gossip-workbench'

type Value = number | string

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const seen = new Set<Value>()
  // This node's parent and children in your tree over node.nodeIds.
  const treeNeighbors: string[] = []
  let messageCount = 0

  node.on('topology', () => {
    return { type: 'topology_ok' }
  })

  // Request: { message: 42 }, from a client or a neighbor. Forward it with
  // node.send(neighbor, { type: 'broadcast', message })
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and forward it to your tree neighbors.')
  })

  node.on('tree_info', () => {
    return { type: 'tree_info_ok', neighbors: treeNeighbors, message_count: messageCount }
  })

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
