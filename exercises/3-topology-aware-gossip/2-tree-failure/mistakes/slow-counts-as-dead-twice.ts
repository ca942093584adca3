import { type Mistake, observed, pluralize } from '#checks'
import { findWrongReply } from '../checks/ack-counts.ts'
import { ackTimeoutMs, findDirectSends, getTreeTraffic, isTimedOut } from '../checks/ack-waits.ts'
import { findCounterReplies } from '../checks/tallies.ts'

export const timeoutCountedTwice: Mistake = {
  slug: 'slow-counts-as-dead-twice',
  title: 'One timeout is counted twice',
  cause:
    'The direct message to the unresponsive neighbor starts a new timeout. A slow or dead node misses that deadline too, so the same (value, neighbor) pair fails twice.',
  fix: "Don't start an ack timeout for direct messages. Count at most one failure per (value, neighbor) pair.",
  *evidence(run, finding) {
    const reply =
      findWrongReply(run, finding, 'pending') ??
      findWrongReply(run, finding, 'timed_out') ??
      findWrongReply(run, finding, 'total_failures')
    if (reply === undefined) return
    const { waits, direct } = getTreeTraffic(run)
    const { node } = reply
    const stats = findCounterReplies(run, 'failure_stats').filter((other) => other.node === node)
    const timeouts = waits.filter((wait) => wait.node === node && isTimedOut(wait, stats.at(-1)?.at ?? 0))
    const resends = timeouts.flatMap(
      ({ key, neighbor }) => findDirectSends(direct, node, key).find(({ dest }) => dest === neighbor) ?? [],
    )
    const total = stats.at(-1)?.body.total_failures
    if (resends.length === 0 || total !== timeouts.length + resends.length) return
    // A counter that is incremented twice is too high at once, before any resend can time out.
    const isEarly = ({ at, body }: (typeof stats)[number]) =>
      Number(body.total_failures) >
      timeouts.filter((wait) => isTimedOut(wait, at)).length +
        resends.filter((send) => send.at + ackTimeoutMs <= at).length
    const [resend] = resends
    if (stats.some(isEarly) || resend === undefined || resend.id > reply.replyEventId) return
    yield observed(
      [resend, reply.operation],
      `${node} had ${pluralize(timeouts.length, 'timeout')} and resent ${pluralize(resends.length, 'value')} to the silent neighbor. Its total_failures ended at ${total}, the sum of the two.`,
    )
  },
}
