import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'

/** Deviations from the standard 2P-Set, most of them bugs. */
export type SetOptions = {
  /** Deletes elements instead of keeping tombstones, either always or only for remove requests. */
  hardDelete?: 'always' | 'on remove'
  addClearsTombstone?: boolean
  /** Reads return an element that was added again, although a remove still sees its tombstone. */
  readsIgnoreTombstone?: boolean
  mergeClearsTombstones?: boolean
  /** Which tombstones a merge keeps. Defaults to all. */
  keepTombstones?: 'known elements' | 'none'
  /** When a remove fails. By default, it fails without side effects if the element is absent. */
  rejectRemove?: 'never' | 'always' | 'after tombstoning'
  /** Defaults to both sets in full, in every round. */
  gossip?: 'after updates' | 'adds only' | 'live elements and tombstones'
  filterRead?: (elements: Value[]) => Value[]
}

/** A two-phase set that gossips every 100 ms. */
export function createTwoPhaseSet(options: SetOptions = {}): ProgramMain {
  const { hardDelete, keepTombstones, rejectRemove, gossip, filterRead = (elements) => elements } = options
  return (node: Node) => {
    const added = new Set<Value>()
    const removed = new Set<Value>()
    const addedAgain = new Set<Value>()
    const getElements = () => [...added].filter((element) => !removed.has(element))
    const remove = (element: Value) =>
      hardDelete === 'always' ? added.delete(element) : removed.add(element)
    node.on('add', ({ element }) => {
      if (options.addClearsTombstone) removed.delete(element)
      if (options.readsIgnoreTombstone && removed.has(element)) addedAgain.add(element)
      added.add(element)
      return { type: 'add_ok' }
    })
    node.on('remove', ({ element }) => {
      const isPresent = getElements().includes(element)
      if (rejectRemove === 'after tombstoning') remove(element)
      if ((!isPresent && rejectRemove !== 'never') || rejectRemove === 'always') throw node.error(20)
      if (isPresent && hardDelete) added.delete(element)
      else if (isPresent) remove(element)
      return { type: 'remove_ok' }
    })
    node.on('merge', ({ add_set, remove_set }) => {
      for (const element of add_set) added.add(element)
      for (const element of remove_set) {
        if (keepTombstones !== 'none' && (keepTombstones !== 'known elements' || added.has(element)))
          remove(element)
      }
      if (options.mergeClearsTombstones) for (const element of add_set) removed.delete(element)
      return { type: 'merge_ok' }
    })
    node.on('read', () => ({ type: 'read_ok', elements: filterRead([...getElements(), ...addedAgain]) }))
    let sentSize = 0
    node.every(100, () => {
      if (gossip === 'after updates' && sentSize === added.size + removed.size) return
      sentSize = added.size + removed.size
      const add_set = gossip === 'live elements and tombstones' ? getElements() : [...added]
      const remove_set = gossip === 'adds only' ? [] : [...removed]
      for (const peer of node.peers) node.send(peer, { type: 'merge', add_set, remove_set })
    })
  }
}
