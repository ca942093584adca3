/** Bug: keeps no record of removals, so the next merge resurrects the element. */
import type { Node } from 'gossip-workbench'

type Element = number | string

export default function (node: Node) {
  const elements = new Set<Element>()

  node.on('add', ({ element }) => {
    elements.add(element)
    return { type: 'add_ok' }
  })

  node.on('remove', ({ element }) => {
    if (!elements.delete(element)) throw node.error(20, 'not in the set')
    return { type: 'remove_ok' }
  })

  node.on('elements', ({ list }) => {
    for (const element of list) elements.add(element)
  })

  node.every(200, () => {
    for (const peer of node.peers) node.send(peer, { type: 'elements', list: [...elements] })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
}
