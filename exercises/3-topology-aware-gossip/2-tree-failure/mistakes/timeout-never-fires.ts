import { formatTime, formatValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { countsOf } from '../checks/ack-counts.ts'
import { isTimedOut, patienceMs, treeTalkOf } from '../checks/ack-waits.ts'

export const timeoutNeverFires: Mistake = {
  slug: 'timeout-never-fires',
  title: 'Silence has no consequence',
  cause:
    'What waits for an acknowledgement is not kept, or nobody ever looks how long it has waited. Or the time is compared wrongly: a moment is stored where a duration is meant, or set anew at each look.',
  fix: 'Remember node.now() when a value is sent to a neighbour. In check_acks, or on a timer, act on what is 500 ms old or older.',
  supersedes: ['trusts-the-ack'],
  /**
   * Long after a neighbour's time was over a node had counted no failure, and it never sent anything directly. Of what
   * it had sent that neighbour this was the last, so nothing later can have taken its place.
   */
  evidence(run) {
    const { waits, direct } = treeTalkOf(run, workload)
    for (const wait of waits) {
      if (wait.ack !== undefined || direct.some(({ sent: { event } }) => event.src === wait.node)) continue
      const stats = countsOf(run, 'failure_stats').find(
        ({ node, at }) => node === wait.node && isTimedOut(wait, at - 2 * patienceMs),
      )
      if (stats === undefined || stats.body.total_failures !== 0) continue
      const isLast = !waits.some(
        ({ node, neighbour, send }) =>
          node === wait.node &&
          neighbour === wait.neighbour &&
          send.id > wait.send.id &&
          send.id < stats.answeredId,
      )
      if (!isLast) continue
      return `${wait.node} sent ${formatValue(wait.value)} to ${wait.neighbour} at ${formatTime(wait.send.at)}, and no acknowledgement ever came. At ${formatTime(stats.at)} its "failure_stats" still said total_failures: 0, and in the whole run it sent nothing directly.`
    }
    return undefined
  },
  isRefutedBy: (run) => countsOf(run, 'failure_stats').some(({ body }) => Number(body.total_failures) > 0),
}
