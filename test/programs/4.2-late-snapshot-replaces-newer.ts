// Bug: a late snapshot replaces a newer one.
import type { Node } from 'gossip-workbench'

type Value = number | string

export default function (node: Node<'4.2'>) {
  type Snapshot = { version: number; added: Value[]; removed: Value[] }
  // Each node's own operations. The set is the union of them all.
  const mine: Snapshot = { version: 0, added: [], removed: [] }
  const snapshots = new Map([[node.id, mine]])

  function elements() {
    const all = [...snapshots.values()]
    const removed = new Set(all.flatMap((s) => s.removed))
    return [...new Set(all.flatMap((s) => s.added))].filter((e) => !removed.has(e))
  }

  function update(added: Value[], removed: Value[]) {
    mine.added.push(...added)
    mine.removed.push(...removed)
    mine.version++
  }

  node.on('add', ({ element }) => {
    update([element], [])
    return { type: 'add_ok' }
  })

  node.on('remove', ({ element }) => {
    if (!elements().includes(element)) throw node.error(20)
    update([], [element])
    return { type: 'remove_ok' }
  })

  node.on('merge', ({ add_set, remove_set }) => {
    update(add_set, remove_set)
    return { type: 'merge_ok' }
  })

  node.on('sync', ({ snapshot }, { src }) => {
    snapshots.set(src, snapshot)
  })

  node.every(300, () => {
    for (const peer of node.peers) node.send(peer, { type: 'sync', snapshot: mine })
  })

  node.on('read', () => ({ type: 'read_ok', elements: elements() }))
}
