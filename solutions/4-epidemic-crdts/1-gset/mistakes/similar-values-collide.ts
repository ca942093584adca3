/** Bug: identifies an element by its first 64 characters, so long elements that start alike collide. */
import type { Node } from 'gossip-workbench'

type Element = number | string

export default function (node: Node) {
  const elementsById = new Map<string, Element>()

  function add(element: Element) {
    const id = JSON.stringify(element).slice(0, 64)
    if (!elementsById.has(id)) elementsById.set(id, element)
  }

  node.on('add', ({ element }) => {
    add(element)
    return { type: 'add_ok' }
  })

  node.on('merge', ({ elements: others }) => {
    for (const element of others) add(element)
    return { type: 'merge_ok' }
  })

  node.every(200, () => {
    for (const peer of node.peers) node.send(peer, { type: 'merge', elements: [...elementsById.values()] })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...elementsById.values()] }))
}
