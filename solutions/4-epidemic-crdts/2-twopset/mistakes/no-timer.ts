/** Bug: gossips only when its state changes, so updates dropped by a partition aren't resent after it heals. */
import type { Node } from 'gossip-workbench'

type Element = number | string

export default function (node: Node) {
  const added = new Set<Element>()
  const removed = new Set<Element>()
  const isPresent = (element: Element) => added.has(element) && !removed.has(element)

  function gossip() {
    for (const peer of node.peers) {
      node.send(peer, { type: 'merge', add_set: [...added], remove_set: [...removed] })
    }
  }

  function merge(adds: Element[], removes: Element[]) {
    const before = added.size + removed.size
    for (const element of adds) added.add(element)
    for (const element of removes) removed.add(element)
    if (added.size + removed.size > before) gossip()
  }

  node.on('add', ({ element }) => {
    merge([element], [])
    return { type: 'add_ok' }
  })

  node.on('remove', ({ element }) => {
    if (!isPresent(element)) throw node.error(20, 'not in the set')
    merge([], [element])
    return { type: 'remove_ok' }
  })

  node.on('merge', ({ add_set, remove_set }) => {
    merge(add_set, remove_set)
    return { type: 'merge_ok' }
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...added].filter(isPresent) }))
}
