import type { Node } from 'gossip-workbench'

type Element = number | string

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const elements = new Set<Element>()

  // element: 'x' → add_ok
  node.on('add', () => {
    throw node.error(10, 'Not written yet: store the element and gossip it to the other replicas.')
  })

  // elements: ['a', 'b'] → merge_ok, new_count: 2 (how many were new to this replica)
  node.on('merge', () => {
    return { type: 'merge_ok', new_count: 0 }
  })

  node.on('read', () => {
    return { type: 'read_ok', elements: [...elements] }
  })
}
