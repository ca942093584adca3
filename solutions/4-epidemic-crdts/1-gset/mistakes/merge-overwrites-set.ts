/** Bug: `merge` replaces the local set instead of taking the union. */
import type { Node } from 'gossip-workbench'

type Element = number | string

export default function (node: Node) {
  let elements = new Set<Element>()

  node.on('add', ({ element }) => {
    elements.add(element)
    return { type: 'add_ok' }
  })

  node.on('merge', ({ elements: others }) => {
    elements = new Set<Element>(others)
    return { type: 'merge_ok' }
  })

  node.every(200, () => {
    for (const peer of node.peers) node.send(peer, { type: 'merge', elements: [...elements] })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
}
