// A node tells its peers about each add. A peer that doesn't have the element yet files it with its tombstones.
import type { Node } from 'gossip-workbench'
export default function (node: Node) {
  const added = new Set<any>()
  const removed = new Set<any>()
  function merge(adds: any[], removes: any[]) {
    for (const element of adds) added.add(element)
    for (const element of removes) removed.add(element)
  }
  node.on('add', ({ element }) => {
    added.add(element)
    for (const peer of node.peers) node.send(peer, { type: 'added', element })
    return { type: 'add_ok' }
  })
  node.on('added', ({ element }) => {
    if (!added.has(element)) removed.add(element)
  })
  node.on('remove', ({ element }) => {
    if (!added.has(element) || removed.has(element)) throw node.error(20)
    removed.add(element)
    return { type: 'remove_ok' }
  })
  node.on('merge', ({ add_set, remove_set }) => {
    merge(add_set, remove_set)
    return { type: 'merge_ok' }
  })
  node.on('state', ({ adds, removes }) => {
    merge(adds, removes)
  })
  let round = 0
  node.every(200, () => {
    const peer = node.peers[round++ % node.peers.length]
    if (peer) node.send(peer, { type: 'state', adds: [...added], removes: [...removed] })
  })
  node.on('read', () => ({ type: 'read_ok', elements: [...added].filter((e) => !removed.has(e)) }))
}
