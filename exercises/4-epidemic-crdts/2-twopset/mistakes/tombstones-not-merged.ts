import { formatList, formatTime, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { workload } from '../bounds.ts'
import { findRemoveRequests } from '../checks/removals.ts'

export const tombstonesNotMerged: Mistake = {
  slug: 'tombstones-not-merged',
  title: 'Tombstones are not replicated',
  cause:
    "The node either doesn't gossip tombstones or ignores them when merging. As a result, removals never reach other nodes.",
  fix: 'Send both sets in every message, and merge each by union.',
  evidence(run) {
    const { trace, index } = run
    if (trace.end.kind !== 'finished') return undefined
    let isGossiped = false
    for (const event of trace.events) {
      if (event.kind !== 'learn' && event.kind !== 'forget') continue
      const cause = trace.events[event.cause ?? -1]
      if (cause?.kind !== 'deliver') continue
      const isRemove = index.sent[cause.message]?.event.body.type === workload.removeType
      if (event.kind === 'forget' && !(isRemove && isClient(cause.src))) return undefined
      if (event.kind === 'learn' && !isClient(cause.src)) isGossiped = true
    }
    if (!isGossiped) return undefined
    for (const { operation, value, arrival, wasVisible } of findRemoveRequests(run, workload)) {
      const { node, reply } = operation
      const holders = index.replicaState.get(JSON.stringify(value))?.holders
      if (!wasVisible || reply?.body.type === 'error' || holders === undefined || holders.has(node)) continue
      if (holders.size === 0) continue
      return `${node} removed ${formatValue(value)} at ${formatTime(arrival.at)}, but ${formatList(trace.plan.nodes.filter((other) => holders.has(other)))} still had it at the end. Adds spread, but no merge or gossip ever removed an element.`
    }
    return undefined
  },
}
