/** Bug: keeps node IDs in the same set as the elements, and leaves them out of reads. */
import type { Node } from 'gossip-workbench'

type Element = number | string

export default function (node: Node) {
  const known = new Set<Element>(node.nodeIds)
  const listElements = () => [...known].slice(node.nodeIds.length)

  function add(element: Element) {
    known.add(element)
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
    for (const peer of node.peers) node.send(peer, { type: 'merge', elements: listElements() })
  })

  node.on('read', () => ({ type: 'read_ok', elements: listElements() }))
}
