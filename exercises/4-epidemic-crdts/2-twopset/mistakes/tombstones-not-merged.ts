import { formatList, formatTime, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { workload } from '../bounds.ts'
import { findRemoveRequests } from '../checks/removals.ts'

export const tombstonesNotMerged: Mistake = {
  slug: 'tombstones-not-merged',
  title: 'Removals stay where they were made',
  cause:
    'Tombstones are kept, but not gossiped, or not taken in by a merge. The node that removed an element never shows it again, and all others go on showing it.',
  fix: 'The state is both sets. Send both in every message, and merge both: each by union.',
  /** Elements are gone for good where a client removes them, and nowhere else: no message ever makes one vanish. */
  evidence(run) {
    const { trace, index } = run
    if (trace.end.kind !== 'finished') return undefined
    let isGossiped = false
    for (const event of trace.events) {
      if (event.kind !== 'learn' && event.kind !== 'forget') continue
      const cause = trace.events[event.cause ?? -1]
      if (cause?.kind !== 'deliver') continue
      const isRemove = index.sent[cause.message]?.event.body.type === workload.remove
      if (event.kind === 'forget' && !(isRemove && isClient(cause.src))) return undefined
      if (event.kind === 'learn' && !isClient(cause.src)) isGossiped = true
    }
    if (!isGossiped) return undefined
    for (const { operation, value, arrival, wasVisible } of findRemoveRequests(run, workload)) {
      const { node, reply } = operation
      const holders = index.replicaState.get(JSON.stringify(value))?.holders
      if (!wasVisible || reply?.body.type === 'error' || holders === undefined || holders.has(node)) continue
      if (holders.size === 0) continue
      return `${node} removed ${formatValue(value)} at ${formatTime(arrival.at)} and never showed it again; at the end ${formatList(trace.plan.nodes.filter((other) => holders.has(other)))} still ${holders.size === 1 ? 'does' : 'do'}. Adds were gossiped, but in the whole run no merge and no message of another node made any element vanish.`
    }
    return undefined
  },
}
