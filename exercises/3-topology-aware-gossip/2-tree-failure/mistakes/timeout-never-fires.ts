import { formatTime, formatValue, type Mistake } from '#checks'
import { findCounterReplies } from '../checks/ack-counts.ts'
import { ackTimeoutMs, getTreeTraffic, isTimedOut } from '../checks/ack-waits.ts'

export const timeoutNeverFires: Mistake = {
  slug: 'timeout-never-fires',
  title: 'The ack timeout never fires',
  cause:
    'The node never notices that an ack is overdue. It may not track pending acks or check their age. If it does both, look for a send time that is mistaken for a duration or reset on every check.',
  fix: 'Record node.now() when sending a value to a neighbor. In check_acks or on a timer, time out every pending entry that is at least 500 ms old.',
  supersedes: ['trusts-the-ack'],
  /** Considers only the last send to each neighbor, because a different bug could have overwritten earlier ones. */
  evidence(run) {
    const { waits, direct } = getTreeTraffic(run)
    for (const wait of waits) {
      if (wait.ack !== undefined || direct.some(({ sent: { event } }) => event.src === wait.node)) continue
      const stats = findCounterReplies(run, 'failure_stats').find(
        ({ node, at }) => node === wait.node && isTimedOut(wait, at - 2 * ackTimeoutMs),
      )
      if (stats === undefined || stats.body.total_failures !== 0) continue
      const isLast = !waits.some(
        ({ node, neighbor, send }) =>
          node === wait.node &&
          neighbor === wait.neighbor &&
          send.id > wait.send.id &&
          send.id < stats.replyEventId,
      )
      if (!isLast) continue
      return `${wait.node} sent ${formatValue(wait.value)} to ${wait.neighbor} at ${formatTime(wait.send.at)} and never got an ack. At ${formatTime(stats.at)}, it still reported total_failures: 0, and it never sent a direct message.`
    }
    return undefined
  },
  isRefutedBy: (run) =>
    findCounterReplies(run, 'failure_stats').some(({ body }) => Number(body.total_failures) > 0),
}
