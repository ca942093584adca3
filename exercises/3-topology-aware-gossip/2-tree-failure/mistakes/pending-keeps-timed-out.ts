import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { findWrongReply } from '../checks/ack-counts.ts'
import { findDirectSends, findUnacked, getTreeTraffic } from '../checks/ack-waits.ts'
import { findCounterReplies } from '../checks/tallies.ts'

export const pendingKeepsTimedOut: Mistake = {
  slug: 'pending-keeps-timed-out',
  title: 'pending includes timed-out values',
  cause:
    'When an ack times out, the node marks the value as handled but forgets to remove it from the pending set.',
  fix: 'Remove each entry when it times out, so that pending counts only outstanding acks.',
  *evidence(run, finding) {
    const reply = findWrongReply(run, finding, 'pending')
    if (reply === undefined) return
    const { node, at, body, operation, replyEventId } = reply
    const { waits, direct } = getTreeTraffic(run)
    // Counting before the sweep, or waiting for acks of direct messages, inflates `pending` only for a while.
    const calls = findCounterReplies(run, 'check_acks').filter((call) => call.node === node && call.at >= at)
    if (
      calls.length < 4 ||
      calls.some((call) => call.body.pending !== findUnacked(waits, node, call.replyEventId).length)
    )
      return
    // A node that reports no failures may not have noticed the timeout.
    const stats = findCounterReplies(run, 'failure_stats').findLast((other) => other.node === node)
    if (!stats?.body.total_failures) return
    for (const { value, key, neighbor, send } of findUnacked(waits, node, replyEventId)) {
      const [fallback, ...others] = findDirectSends(direct, node, key)
      if (
        fallback === undefined ||
        fallback.id > replyEventId ||
        others.some((other) => other.at > fallback.at)
      )
        continue
      yield cite(
        [send, fallback, operation],
        `${node} fell back at ${formatTime(fallback.at)}, after ${neighbor} didn't ack ${formatValue(value)}. At ${formatTime(at)}, it still reported pending: ${body.pending}, the number of sends that were never acked.`,
      )
    }
  },
}
