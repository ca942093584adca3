import { formatList, formatTime, type Mistake, pluralize } from '#checks'
import { findCounterReplies } from '../checks/ack-counts.ts'
import { getTreeTraffic, isTimedOut } from '../checks/ack-waits.ts'
import { usesAntiEntropy } from '../checks/value-messages.ts'

export const countsNeighbors: Mistake = {
  slug: 'counts-neighbours',
  title: 'total_failures counts neighbors, not values',
  cause:
    'The node counts unresponsive neighbors instead of timeouts. If one neighbor fails to ack several values, the count is too low.',
  fix: 'Count every (value, neighbor) pair that times out.',
  evidence(run) {
    if (usesAntiEntropy(run)) return undefined
    const { waits } = getTreeTraffic(run)
    const ackChecks = findCounterReplies(run, 'check_acks')
    for (const { node, at, body, arrival } of findCounterReplies(run, 'failure_stats')) {
      const check = ackChecks.findLast((other) => other.node === node && other.replyEventId < arrival.id)
      if (check === undefined) continue
      const timeouts = waits.filter(
        (wait) => wait.node === node && wait.ack === undefined && isTimedOut(wait, check.at),
      )
      const unresponsive = [...new Set(timeouts.map(({ neighbor }) => neighbor))]
      const longOverdue = timeouts.filter((wait) => isTimedOut(wait, check.at - graceMs))
      if (longOverdue.length <= unresponsive.length || body.total_failures !== unresponsive.length) continue
      return `By ${formatTime(at)}, ${formatList(unresponsive)} had failed to ack ${pluralize(longOverdue.length, 'value')} from ${node}. ${node} reported total_failures: ${unresponsive.length}, the number of unresponsive neighbors.`
    }
    return undefined
  },
}

/** Allows for programs that check timeouts late or retry before counting a failure. */
const graceMs = 1500
