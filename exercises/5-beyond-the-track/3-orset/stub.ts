import type { Node } from 'gossip-workbench'

type Element = number | string

export default function (node: Node) {
  const elements = new Set<Element>()

  // element: 'x' → add_ok
  node.on('add', () => {
    throw node.error(10, 'Not written yet: store the element with a unique tag and replicate it.')
  })

  // element: 'x' → remove_ok. If it isn't in the set, throw node.error(20, …).
  node.on('remove', () => {
    return { type: 'remove_ok' }
  })

  node.on('read', () => {
    return { type: 'read_ok', elements: [...elements] }
  })
}
