import { cite, formatTime, formatValue, type Mistake, usesCustomEncoding } from '#checks'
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
  *evidence(run) {
    if (usesCustomEncoding(run) || findGossipedTombstones(run, workload).length > 0) return
    for (const resurrection of findResurrections(run, workload)) {
      const { node, value, removalEvent, reappearance } = resurrection
      const sender = findResurrectingMessage(run, resurrection)?.event.src
      if (sender === undefined || isClient(sender) || !isDistinctive(value)) continue
      yield cite(
        [removalEvent, reappearance],
        `${node} removed ${formatValue(value)} at ${formatTime(removalEvent.at)}, and gossip from ${sender} restored it at ${formatTime(reappearance.at)}. No node ever gossiped a removal.`,
      )
    }
  },
}
