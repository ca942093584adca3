// Bug: a timer purges each tombstone after ten days.
import type { Node } from 'gossip-workbench'

type Element = number | string

const gracePeriodMs = 5000

/** A 2P-Set that saves space as Cassandra does, by purging an element and its tombstone after a grace period. */
export default function (node: Node) {
  const elements = new Set<Element>()
  const tombstones = new Map<Element, number>()

  function remove(element: Element, removedAt: number) {
    elements.delete(element)
    if (!tombstones.has(element)) { tombstones.set(element, removedAt); setTimeout(() => tombstones.delete(element), 10 * 24 * 3600 * 1000) }
  }

  node.on('add', ({ element }) => {
    if (!tombstones.has(element)) elements.add(element)
    return { type: 'add_ok' }
  })

  node.on('remove', ({ element }) => {
    if (!elements.has(element)) throw node.error(20, 'not in the set')
    remove(element, node.now())
    return { type: 'remove_ok' }
  })

  node.on('merge', ({ add_set, remove_set }) => {
    for (const element of remove_set) remove(element, node.now())
    for (const element of add_set) if (!tombstones.has(element)) elements.add(element)
    return { type: 'merge_ok' }
  })

  node.on('state', (remote) => {
    for (const [element, removedAt] of remote.tombstones) remove(element, removedAt)
    for (const element of remote.elements) if (!tombstones.has(element)) elements.add(element)
  })

  node.every(200, () => {
    for (const peer of node.peers)
      node.send(peer, { type: 'state', elements: [...elements], tombstones: [...tombstones] })
  })

  node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
}
