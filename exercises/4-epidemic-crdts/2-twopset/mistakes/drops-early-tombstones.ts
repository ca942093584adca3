import {
  formatTime,
  formatType,
  formatValue,
  getRemovalsByValue,
  getReplicaHistory,
  type Mistake,
  type Run,
  type SetWorkload,
} from '#checks'
import type { TraceEvent } from '#trace'
import { workload } from '../bounds.ts'
import { findResurrectingMessage, findResurrections } from '../checks/removals.ts'

export const dropsEarlyTombstones: Mistake = {
  slug: 'drops-early-tombstones',
  title: 'A tombstone that comes before its element is dropped',
  cause:
    'A merge takes in only tombstones of elements that the node holds. The news of a removal may overtake that of the add; when the add comes later, it is shown, and nobody tells of the removal again in time.',
  fix: 'Take in the tombstones as they come: remove_set is merged by union like add_set, whether or not the element is known.',
  /** Only elements whose tombstone had come before them are shown though they are removed. */
  evidence(run) {
    const returns = findResurrections(run, workload)
    const [first] = returns
    if (first === undefined || !returns.every(({ removalEvent }) => removalEvent.kind === 'deliver'))
      return undefined
    // Who loses 0 and "" loses their tombstones too.
    if (returns.every(({ value }) => !value)) return undefined
    // Who takes in no tombstones at all has more than these to mend.
    if (!run.trace.events.some((event) => event.kind === 'forget' && isByMerge(run, event, workload)))
      return undefined
    const { node, value, removalEvent, reappearance } = first
    const bringer = findResurrectingMessage(run, first)
    const how = bringer === undefined ? '' : `, with ${formatType(bringer.body.type)} from ${bringer.src},`
    return `At ${formatTime(removalEvent.at)} ${node} had acknowledged ${formatType(workload.merge?.write)} with ${formatValue(value)} in ${workload.merge?.tombstones}, and did not hold it. At ${formatTime(reappearance.at)} ${formatValue(value)} came${how} and was shown. Elements that were there when their tombstone came stayed away.`
  },
  /** A merge's tombstone was ignored though the node held its element. */
  isRefutedBy(run) {
    const knowing = getReplicaHistory(run)
    return [...getRemovalsByValue(run, workload)].some(([key, removals]) =>
      removals.some(
        ({
          node,
          request,
          sent: {
            deliveries: [arrival],
          },
        }) =>
          request.type !== workload.remove &&
          arrival !== undefined &&
          knowing.spans(node, key).some(({ from, to }) => from.id < arrival.id && to === undefined),
      ),
    )
  },
}

function isByMerge({ trace, index }: Run, { cause }: TraceEvent, { remove }: SetWorkload): boolean {
  const trigger = trace.events[cause ?? -1]
  return trigger?.kind === 'deliver' && index.sent[trigger.message]?.event.body.type !== remove
}
