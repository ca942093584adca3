import { formatTime, formatValue, type Mistake, pluralize } from '#checks'
import { findCounterReplies } from '../checks/ack-counts.ts'
import { ackTimeoutMs, findDirectSends, getTreeTraffic, isTimedOut } from '../checks/ack-waits.ts'

export const timeoutCountedTwice: Mistake = {
  slug: 'slow-counts-as-dead-twice',
  title: 'One timeout is counted twice',
  cause:
    'The direct message to the unresponsive neighbor starts a new timeout. A slow or dead node misses that deadline too, so the same (value, neighbor) pair fails twice.',
  fix: "Don't start an ack timeout for direct messages. Count at most one failure per (value, neighbor) pair.",
  supersedes: ['timed-out-adds-up', 'pending-keeps-timed-out'],
  /** `total_failures` is too high, but never by more than the number of direct resends that also timed out. */
  evidence(run) {
    const { waits, direct } = getTreeTraffic(run)
    let evidence: string | undefined
    for (const { node, at, body, replyEventId } of findCounterReplies(run, 'failure_stats')) {
      const timeouts = waits.filter(
        (wait) => wait.node === node && wait.send.id < replyEventId && isTimedOut(wait, at),
      )
      const resent = timeouts.filter(({ key, neighbor }) =>
        findDirectSends(direct, node, key).some(
          (send) => send.dest === neighbor && send.at + ackTimeoutMs <= at,
        ),
      )
      const total = Number(body.total_failures)
      if (total > timeouts.length + resent.length) return undefined
      const [example] = resent
      if (total <= timeouts.length || example === undefined) continue
      evidence ??= `${node} sent ${formatValue(example.value)} to ${example.neighbor} at ${formatTime(example.send.at)} and resent it directly after the timeout. At ${formatTime(at)}, it reported total_failures: ${total}, but only ${pluralize(timeouts.length, '(value, neighbor) pair')} had timed out.`
    }
    return evidence
  },
}
