import type { Node } from 'gossip-workbench'

type Element = number | string

// A handler receives the message body and the full message: ({ message }, { src }) => …
// The node API is documented in ../.workbench/types/gossip-workbench.d.ts
export default function (node: Node) {
  const added = new Set<Element>()

  // element: 'x' → add_ok
  node.on('add', () => {
    throw node.error(10, 'Not written yet: store the element and gossip it to the other replicas.')
  })

  // element: 'x' → remove_ok. If it isn't in the set, throw node.error(20, …).
  node.on('remove', () => {
    return { type: 'remove_ok' }
  })

  // add_set: [1], remove_set: [2] → merge_ok
  node.on('merge', () => {
    return { type: 'merge_ok' }
  })

  node.on('read', () => {
    return { type: 'read_ok', elements: [...added] }
  })
}
