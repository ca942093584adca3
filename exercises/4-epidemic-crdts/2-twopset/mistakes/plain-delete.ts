import { formatTime, formatValue, type Mistake, usesCustomEncoding } from '#checks'
import { isClient } from '#trace'
import { workload } from '../bounds.ts'
import { findGossipedTombstones, isDistinctive } from '../checks/gossiped-tombstones.ts'
import { findResurrectingMessage, findResurrections } from '../checks/removals.ts'

export const noTombstones: Mistake = {
  slug: 'plain-delete',
  title: 'No tombstones',
  cause:
    'The "remove" handler deletes the element without recording the removal, so the element looks new when another replica gossips it.',
  fix: "Keep two grow-only sets, added and removed, and gossip both. An element is present if it's in the added set but not in the removed set.",
  supersedes: ['add-wins', 'readd-after-remove', 'drops-early-tombstones', 'no-timer'],
  evidence(run) {
    if (usesCustomEncoding(run)) return undefined
    const first = findResurrections(run, workload).find((resurrection) => {
      const message = findResurrectingMessage(run, resurrection)
      return message !== undefined && !isClient(message.event.src) && isDistinctive(resurrection.value)
    })
    if (first === undefined || findGossipedTombstones(run, workload).length > 0) return undefined
    const { node, value, removalEvent, reappearance } = first
    return `${node} removed ${formatValue(value)} at ${formatTime(removalEvent.at)}, and gossip from ${findResurrectingMessage(run, first)?.event.src} restored it at ${formatTime(reappearance.at)}. No node ever gossiped a removal.`
  },
}
