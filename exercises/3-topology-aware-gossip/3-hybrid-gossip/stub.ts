import type { Node } from 'gossip-workbench'

type Value = number | string

// Each handler receives the message body as its first argument and the full message, which includes the
// sender's ID in `src`, as its second.
// The node API is documented in ../.workbench/types/node-api.md.
export default function (node: Node<'3.3'>) {
  const seen = new Set<Value>()

  node.on('topology', () => {
    return { type: 'topology_ok' }
  })

  // A client sends a value to broadcast in the request's `message` field.
  node.on('broadcast', () => {
    throw node.error(10, 'Not written yet: store the value and send a tree_broadcast to your neighbors.')
  })

  // A tree neighbor sends a value in the `message` field. You can add your own fields to this message.
  node.on('tree_broadcast', () => {})

  node.on('read', () => {
    return { type: 'read_ok', messages: [...seen] }
  })
}
