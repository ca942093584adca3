import {
  formatTime,
  formatType,
  formatValue,
  getRemovalsByValue,
  getReplicaHistory,
  type Mistake,
  type Run,
} from '#checks'
import type { TraceEvent } from '#trace'
import { workload } from '../bounds.ts'
import { findResurrectingMessage, findResurrections } from '../checks/removals.ts'

export const dropsEarlyTombstones: Mistake = {
  slug: 'drops-early-tombstones',
  title: 'Early tombstones are dropped',
  cause:
    'The "merge" handler discards tombstones for elements that the node hasn\'t seen yet. If a removal arrives before the matching addition, the element appears anyway.',
  fix: "Merge remove_set by union. Keep every tombstone, even if its element hasn't arrived yet.",
  evidence(run) {
    const resurrections = findResurrections(run, workload)
    const [first] = resurrections
    if (first === undefined || !resurrections.every(({ removalEvent }) => removalEvent.kind === 'deliver'))
      return undefined
    // If only 0 and "" are affected, the bug is a truthiness test.
    if (resurrections.every(({ value }) => !value)) return undefined
    // Ignoring all merged tombstones is a different mistake.
    if (!run.trace.events.some((event) => event.kind === 'forget' && isCausedByMerge(run, event)))
      return undefined
    const { node, value, removalEvent, reappearance } = first
    const message = findResurrectingMessage(run, first)?.event
    const source = message === undefined ? '' : ` after ${formatType(message.body.type)} from ${message.src}`
    return `${node} merged a tombstone for ${formatValue(value)} at ${formatTime(removalEvent.at)}, before it had the element. The element still appeared at ${formatTime(reappearance.at)}${source}. Tombstones for known elements worked.`
  },
  /** Ruled out if a node also ignored a tombstone for an element that it had. */
  isRefutedBy(run) {
    const history = getReplicaHistory(run)
    return [...getRemovalsByValue(run, workload)].some(([key, removals]) =>
      removals.some(({ node, request, sent }) => {
        const [arrival] = sent.deliveries
        if (request.type === workload.removeType || arrival === undefined) return false
        return history
          .spans(node, key)
          .some(({ startEvent, endEvent }) => startEvent.id < arrival.id && endEvent === undefined)
      }),
    )
  },
}

function isCausedByMerge({ trace, index }: Run, { cause }: TraceEvent): boolean {
  const trigger = trace.events[cause ?? -1]
  return trigger?.kind === 'deliver' && index.sent[trigger.message]?.event.body.type !== workload.removeType
}
