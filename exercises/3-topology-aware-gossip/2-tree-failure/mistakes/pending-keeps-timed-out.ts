import { formatTime, formatValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { countsOf } from '../checks/ack-counts.ts'
import { isTimedOut, patienceMs, treeTalkOf } from '../checks/ack-waits.ts'

export const pendingKeepsTimedOut: Mistake = {
  slug: 'pending-keeps-timed-out',
  title: 'pending counts what has timed out',
  cause: 'After its time-out a value is marked as dealt with, and stays among those that wait.',
  fix: 'Take it out: pending is what still waits after the call.',
  /** What has timed out is still counted as pending, though the node has acted on it; so it is in every answer of the run. */
  evidence(run) {
    const { waits, direct } = treeTalkOf(run, workload)
    let seen: string | undefined
    for (const { node, at, body, answeredId } of countsOf(run, 'check_acks')) {
      const open = waits.filter(
        ({ node: own, send, ack }) =>
          own === node && send.id < answeredId && (ack === undefined || ack.id > answeredId),
      )
      if (open.some(({ send }) => at - send.at === patienceMs)) continue
      if (body.pending !== open.length) return undefined
      const first = open.find((wait) => isTimedOut(wait, at))
      const acted = direct.some(
        ({ keys, sent: { event } }) =>
          event.src === node && first !== undefined && keys.includes(first.key) && event.id < answeredId,
      )
      // A node that reports no failure may not have noticed the time-out.
      const noticed = countsOf(run, 'failure_stats').some(
        (stats) => stats.node === node && stats.body.total_failures !== 0,
      )
      if (first === undefined || !acted || !noticed) continue
      seen ??= `${node} sent ${formatValue(first.value)} to ${first.neighbour} at ${formatTime(first.send.at)}; its time was over at ${formatTime(first.due)}, and ${node} sent it directly. At ${formatTime(at)} "check_acks" still counted it: pending: ${formatValue(body.pending as never)}.`
    }
    return seen
  },
}
