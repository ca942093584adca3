import { cite, formatList, formatTime, formatValue, type Mistake, type Run } from '#checks'
import { isClient, type TraceEvent } from '#trace'
import { workload } from '../bounds.ts'
import { hasMergeRemovedElement } from '../checks/gossiped-tombstones.ts'
import { findRemoveRequests, findResurrections } from '../checks/removals.ts'

export const tombstonesNotMerged: Mistake = {
  slug: 'tombstones-not-merged',
  title: 'Tombstones are not replicated',
  cause:
    "The node either doesn't gossip tombstones or ignores them when merging. As a result, removals never reach other nodes.",
  fix: 'Send both sets in every message, and merge each by union.',
  *evidence(run) {
    const { trace, index } = run
    for (const { node, value, removalEvent, reappearance } of findResurrections(run, workload))
      if (removalEvent.kind === 'deliver')
        yield cite(
          [removalEvent, reappearance],
          `${node} merged a tombstone for ${formatValue(value)}, but the element still appeared. No merge or gossip ever removed an element.`,
        )
    const hasSpread = trace.events.some((event) => event.kind === 'learn' && isCausedByPeer(run, event))
    if (trace.end.kind !== 'finished' || !hasSpread) return
    for (const { operation, value, arrival, wasVisible } of findRemoveRequests(run, workload)) {
      const { node, reply } = operation
      const holders = index.replicaState.get(JSON.stringify(value))?.holders
      if (!wasVisible || reply?.body.type === 'error' || holders === undefined || holders.has(node)) continue
      if (holders.size === 0) continue
      yield cite(
        [operation],
        `${node} removed ${formatValue(value)} at ${formatTime(arrival.at)}, but ${formatList(trace.plan.nodes.filter((other) => holders.has(other)))} still had it at the end. Adds spread, but no merge or gossip ever removed an element.`,
      )
    }
  },
  isRefutedBy: (run) => hasMergeRemovedElement(run, workload),
}

function isCausedByPeer({ trace }: Run, { cause }: TraceEvent): boolean {
  const trigger = trace.events[cause ?? -1]
  return trigger?.kind === 'deliver' && !isClient(trigger.src)
}
