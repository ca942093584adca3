import { formatTime, formatValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { countsOf } from '../checks/ack-counts.ts'
import { isTimedOut, treeTalkOf } from '../checks/ack-waits.ts'
import { startsIn } from '../checks/outages.ts'

export const timedOutAddsUp: Mistake = {
  slug: 'timed-out-adds-up',
  title: 'timed_out is a total',
  cause:
    'check_acks answers with a counter that is never set back, so what one call found is told by all later ones.',
  fix: 'Count in a variable of the handler, beginning at 0 in each call, and add it to the totals of failure_stats.',
  /** `check_acks` said the same number of time-outs again though nothing new had timed out. */
  evidence(run) {
    const { waits } = treeTalkOf(run, workload)
    const starts = startsIn(run)
    const checks = countsOf(run, 'check_acks')
    for (const [index, { node, at, body, arrival }] of checks.entries()) {
      const before = checks.slice(0, index).findLast((check) => check.node === node)
      if (before === undefined || Number(body.timed_out) < 1) continue
      const from = starts(node, arrival.id)?.id ?? 0
      const over = (by: number) =>
        waits.filter((wait) => wait.node === node && wait.send.id > from && isTimedOut(wait, by)).length
      if (over(at) !== over(before.at) || over(at) === 0 || body.timed_out !== over(at)) continue
      // A total never falls.
      const falls = checks
        .slice(index)
        .some((later) => later.node === node && Number(later.body.timed_out) < over(at))
      if (before.arrival.id < from || falls) continue
      return `At ${formatTime(before.at)} and at ${formatTime(at)} ${node} was asked "check_acks", and nothing timed out in between. The second time it said timed_out: ${formatValue(body.timed_out as never)} all the same, the number of all time-outs since it started.`
    }
    return undefined
  },
}
