import { formatTime, formatValue, getReplicaHistory, type Mistake, runEndTime } from '#checks'
import { getTreeTraffic } from '../checks/ack-waits.ts'
import { findFailures } from '../checks/outages.ts'
import { usesAntiEntropy } from '../checks/value-messages.ts'

export const acksOnlyNew: Mistake = {
  slug: 'acks-only-new',
  title: "Duplicates aren't acked",
  cause:
    'For a known value, the handler returns before sending the ack. The sender times out and falls back to direct delivery for the whole subtree.',
  fix: 'When a duplicate arrives, send an ack before the handler returns. Keep acking new values as you do now.',
  evidence(run) {
    if (usesAntiEntropy(run)) return undefined
    const { waits } = getTreeTraffic(run)
    const history = getReplicaHistory(run)
    const failures = findFailures(run)
    const until = runEndTime(run)
    const isNew = ({ neighbor, key, arrival }: (typeof waits)[number]) =>
      arrival !== undefined && !history.hadValue(neighbor, key, arrival)
    // Compare only messages of the same type, since each type has its own handler.
    const ackedTypes = new Set(
      waits.filter((wait) => isNew(wait) && wait.ack !== undefined).map(({ send }) => send.body.type),
    )
    const unacked = waits.find((wait) => {
      const { neighbor, arrival, ack, send, timeoutAt } = wait
      if (arrival === undefined || ack !== undefined || isNew(wait) || timeoutAt > until) return false
      // An outage at either end would also explain the missing ack.
      return (
        ackedTypes.has(send.body.type) &&
        !failures.some(
          ({ node, from, to }) => [wait.node, neighbor].includes(node) && from <= timeoutAt && to > send.at,
        )
      )
    })
    if (unacked?.arrival === undefined) return undefined
    const { node, neighbor, value, arrival } = unacked
    return `${neighbor} already had ${formatValue(value)} when it arrived from ${node} at ${formatTime(arrival.at)}, and sent no "broadcast_ack". New values are acked.`
  },
}
