import type { Node } from 'gossip-workbench'

type Element = number | string

// Each handler receives the message body as its first argument and the full message, which includes the
// sender's ID in `src`, as its second.
// The node API is documented in ../.workbench/types/node-api.md.
export default function (node: Node<'4.2'>) {
  const added = new Set<Element>()

  // A client sends the element to add in the request's `element` field. Reply with `add_ok`.
  node.on('add', () => {
    throw node.error(10, 'Not written yet: store the element and gossip it to the other replicas.')
  })

  // A client sends the element to remove in the request's `element` field. Reply with `remove_ok`, or throw
  // `node.error(20, …)` if the element isn't in the set.
  node.on('remove', () => {
    return { type: 'remove_ok' }
  })

  // The request contains an array of added elements in `add_set` and an array of removed elements in
  // `remove_set`. Merge both arrays into this replica's state, and reply with `merge_ok`.
  node.on('merge', () => {
    return { type: 'merge_ok' }
  })

  node.on('read', () => {
    return { type: 'read_ok', elements: [...added] }
  })
}
