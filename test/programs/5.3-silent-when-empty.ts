// Bug: skips gossip while the set is empty, so the last removal never leaves.
import type { Node } from 'gossip-workbench'

export default function (node: Node<'5.3'>) {
  const live = new Map<string, number | string>()
  const removed = new Set<string>()
  let adds = 0
  node.on('add', ({ element }) => {
    live.set(`${node.id}:${++adds}`, element)
    return { type: 'add_ok' }
  })
  node.on('remove', ({ element }) => {
    for (const [tag, other] of live) if (other === element) removed.add(tag)
    for (const tag of removed) live.delete(tag)
    return { type: 'remove_ok' }
  })
  node.on('gossip', (state) => {
    for (const [tag, element] of state.live) live.set(tag, element)
    for (const tag of state.removed) removed.add(tag)
    for (const tag of removed) live.delete(tag)
  })
  node.on('read', () => ({ type: 'read_ok', elements: [...new Set(live.values())] }))
  node.every(200, () => {
    if (live.size === 0) return
    for (const peer of node.peers) node.send(peer, { type: 'gossip', live: [...live], removed: [...removed] })
  })
}
