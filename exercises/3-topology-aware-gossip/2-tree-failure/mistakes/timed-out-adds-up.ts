import { formatTime, type Mistake } from '#checks'
import { findCounterReplies } from '../checks/ack-counts.ts'
import { getTreeTraffic, isTimedOut } from '../checks/ack-waits.ts'
import { createStartLookup } from '../checks/outages.ts'

export const cumulativeTimedOut: Mistake = {
  slug: 'timed-out-adds-up',
  title: 'timed_out is cumulative',
  cause:
    'check_acks reports a counter that is never reset, so each call includes the timeouts from earlier calls.',
  fix: 'Count timeouts in a local variable that starts at 0 on each call. Then add that count to the failure_stats totals.',
  evidence(run) {
    const { waits } = getTreeTraffic(run)
    const findLastStart = createStartLookup(run)
    const ackChecks = findCounterReplies(run, 'check_acks')
    for (const [index, { node, at, body, arrival }] of ackChecks.entries()) {
      const previous = ackChecks.slice(0, index).findLast((check) => check.node === node)
      if (previous === undefined || Number(body.timed_out) < 1) continue
      const startId = findLastStart(node, arrival.id)?.id ?? 0
      const countTimeouts = (until: number) =>
        waits.filter((wait) => wait.node === node && wait.send.id > startId && isTimedOut(wait, until)).length
      if (
        countTimeouts(at) !== countTimeouts(previous.at) ||
        countTimeouts(at) === 0 ||
        body.timed_out !== countTimeouts(at)
      )
        continue
      // A cumulative counter never decreases.
      const decreases = ackChecks
        .slice(index)
        .some((later) => later.node === node && Number(later.body.timed_out) < countTimeouts(at))
      if (previous.arrival.id < startId || decreases) continue
      return `${node} received "check_acks" at ${formatTime(previous.at)} and ${formatTime(at)}, with no timeouts in between. The second reply still had timed_out: ${body.timed_out}, the total since the node started.`
    }
    return undefined
  },
}
