import { formatList, formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { countsOf } from '../checks/ack-counts.ts'
import { isTimedOut, treeTalkOf } from '../checks/ack-waits.ts'
import { repeatsLists } from '../checks/deliveries.ts'

export const countsNeighbours: Mistake = {
  slug: 'counts-neighbours',
  title: 'total_failures counts neighbours, not values',
  cause:
    'A silent neighbour is counted once, however many values it leaves without an acknowledgement: there is a set of failed nodes, and its size is the answer.',
  fix: 'Count each value and neighbour whose time is over.',
  /**
   * `total_failures` is still the number of neighbours that were ever silent when more values than that have waited in
   * vain for long.
   */
  evidence(run) {
    if (repeatsLists(run, workload)) return undefined
    const { waits } = treeTalkOf(run, workload)
    const checks = countsOf(run, 'check_acks')
    for (const { node, at, body, arrival } of countsOf(run, 'failure_stats')) {
      const check = checks.findLast((other) => other.node === node && other.answeredId < arrival.id)
      if (check === undefined) continue
      const its = waits.filter(
        (wait) => wait.node === node && wait.ack === undefined && isTimedOut(wait, check.at),
      )
      const silent = [...new Set(its.map(({ neighbour }) => neighbour))]
      const long = its.filter((wait) => isTimedOut(wait, check.at - graceMs))
      if (long.length <= silent.length || body.total_failures !== silent.length) continue
      return `By ${formatTime(at)} ${formatList(silent)} had left ${pluralize(long.length, 'value')} of ${node} without an acknowledgement. Its "failure_stats" said total_failures: ${formatValue(body.total_failures as never)}, the number of silent neighbours.`
    }
    return undefined
  },
}

/** Whoever looks at the clock late, or tries again first, has counted a pair by then. */
const graceMs = 1500
