import type { Node } from 'gossip-workbench'

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  // → hello_ok, node: 'n1'
  node.on('hello', () => {
    throw node.error(10, 'Not written yet: reply with a "hello_ok" that contains the node ID.')
  })
}
