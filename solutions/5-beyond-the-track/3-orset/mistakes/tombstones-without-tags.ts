/** Bug: this is a 2P-Set (task 4.2), so a removed element can never be added again. */
import type { Node } from 'gossip-workbench'

type Element = number | string

export default function (node: Node) {
  const added = new Set<Element>()
  const removed = new Set<Element>()
  const contains = (element: Element) => added.has(element) && !removed.has(element)

  node.on('add', ({ element }) => {
    added.add(element)
    return { type: 'add_ok' }
  })

  node.on('remove', ({ element }) => {
    if (!contains(element)) throw node.error(20, 'not in the set')
    removed.add(element)
    return { type: 'remove_ok' }
  })

  node.on('sets', (remote) => {
    for (const element of remote.added) added.add(element)
    for (const element of remote.removed) removed.add(element)
  })

  node.every(200, () => {
    for (const peer of node.peers) {
      node.send(peer, { type: 'sets', added: [...added], removed: [...removed] })
    }
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...added].filter(contains) }))
}
