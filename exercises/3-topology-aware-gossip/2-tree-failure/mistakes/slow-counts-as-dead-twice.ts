import { formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { countsOf } from '../checks/ack-counts.ts'
import { isTimedOut, patienceMs, treeTalkOf } from '../checks/ack-waits.ts'

export const slowCountsAsDeadTwice: Mistake = {
  slug: 'slow-counts-as-dead-twice',
  title: 'One silence is counted twice',
  cause:
    'The direct message to the silent neighbour itself begins a new wait. A node that is slow, or dead, lets that one pass too, and the same value and neighbour fail a second time.',
  fix: 'Wait for acknowledgements of what goes along the tree only. A value and a neighbour fail at most once, however late the acknowledgement comes.',
  supersedes: ['timed-out-adds-up', 'pending-keeps-timed-out'],
  /**
   * A node sent a value to a silent neighbour once more, directly, and when that was not acknowledged in time either,
   * counted a second failure for the same value and neighbour. Nothing else explains any of the totals.
   */
  evidence(run) {
    const { waits, direct } = treeTalkOf(run, workload)
    let seen: string | undefined
    for (const { node, at, body, answeredId } of countsOf(run, 'failure_stats')) {
      const its = waits.filter(
        (wait) => wait.node === node && wait.send.id < answeredId && isTimedOut(wait, at),
      )
      const twice = its.filter(({ key, neighbour }) =>
        direct.some(
          ({ keys, sent: { event } }) =>
            event.src === node &&
            event.dest === neighbour &&
            keys.includes(key) &&
            event.at + patienceMs <= at,
        ),
      )
      const total = Number(body.total_failures)
      if (total > its.length + twice.length) return undefined
      const [again] = twice
      if (total <= its.length || again === undefined) continue
      seen ??= `${node} sent ${formatValue(again.value)} to ${again.neighbour} at ${formatTime(again.send.at)}, and sent it directly as well when no acknowledgement came in time. At ${formatTime(at)} its "failure_stats" said total_failures: ${formatValue(body.total_failures as never)}; ${pluralize(its.length, 'value')} had not been acknowledged in time, each neighbour counted once.`
    }
    return seen
  },
}
