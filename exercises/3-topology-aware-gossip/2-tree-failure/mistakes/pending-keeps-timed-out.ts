import { formatTime, formatValue, type Mistake } from '#checks'
import { findCounterReplies } from '../checks/ack-counts.ts'
import {
  ackTimeoutMs,
  findDirectSends,
  findUnacked,
  getTreeTraffic,
  isTimedOut,
} from '../checks/ack-waits.ts'

export const pendingKeepsTimedOut: Mistake = {
  slug: 'pending-keeps-timed-out',
  title: 'pending includes timed-out values',
  cause:
    'When an ack times out, the node marks the value as handled but forgets to remove it from the pending set.',
  fix: 'Remove each entry when it times out, so that pending counts only outstanding acks.',
  /** Every `pending` in the run equals the number of unacked sends, including ones that already triggered a fallback. */
  evidence(run) {
    const { waits, direct } = getTreeTraffic(run)
    let evidence: string | undefined
    for (const { node, at, body, replyEventId } of findCounterReplies(run, 'check_acks')) {
      const unacked = findUnacked(waits, node, replyEventId)
      if (unacked.some(({ send }) => at - send.at === ackTimeoutMs)) continue
      if (body.pending !== unacked.length) return undefined
      const first = unacked.find((wait) => isTimedOut(wait, at))
      const didFallBack =
        first && findDirectSends(direct, node, first.key).some(({ id }) => id < replyEventId)
      // A node that reports no failures may not have noticed the timeout.
      const noticed = findCounterReplies(run, 'failure_stats').some(
        (stats) => stats.node === node && stats.body.total_failures !== 0,
      )
      if (first === undefined || !didFallBack || !noticed) continue
      evidence ??= `${node} sent ${formatValue(first.value)} to ${first.neighbor} at ${formatTime(first.send.at)}, timed out at ${formatTime(first.timeoutAt)} and fell back. At ${formatTime(at)}, "check_acks" still included it in pending: ${body.pending}.`
    }
    return evidence
  },
}
