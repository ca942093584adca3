import { cite, formatTime, type Mistake } from '#checks'
import { findWrongReply } from '../checks/ack-counts.ts'
import { findCounterReplies } from '../checks/tallies.ts'

export const cumulativeTimedOut: Mistake = {
  slug: 'timed-out-adds-up',
  title: 'timed_out is cumulative',
  cause:
    'check_acks reports a counter that is never reset, so each call includes the timeouts from earlier calls.',
  fix: 'Count timeouts in a local variable that starts at 0 on each call. Then add that count to the failure_stats totals.',
  *evidence(run, finding) {
    const reply = findWrongReply(run, finding, 'timed_out')
    if (reply === undefined) return
    const { node, at, body, operation, replyEventId } = reply
    const calls = findCounterReplies(run, 'check_acks').filter((call) => call.node === node)
    const previous = calls.findLast((call) => call.replyEventId < replyEventId)
    const stats = findCounterReplies(run, 'failure_stats').findLast((other) => other.node === node)
    const lastCall = calls.findLast((call) => call.replyEventId < (stats?.replyEventId ?? 0))
    // If the total keeps growing, the node is finding the same timeout again, which is a different bug.
    if (
      !previous?.body.timed_out ||
      !lastCall ||
      lastCall.at <= at ||
      lastCall.body.timed_out !== stats?.body.total_failures
    )
      return
    yield cite(
      [previous.operation, operation],
      `${node} reported timed_out: ${previous.body.timed_out} at ${formatTime(previous.at)} and ${body.timed_out} at ${formatTime(at)}, which is more than the new timeouts.`,
    )
  },
}
