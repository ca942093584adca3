import { cite, formatTime, formatValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward } from '#trace'
import { groupValueSends } from '../checks/value-sends.ts'

export const fireAndForget: Mistake = {
  slug: 'fire-and-forget',
  title: 'No retries',
  cause:
    'A dropped value is never resent. Look for missing acks, ignored RPC errors, an RPC timeout that is too long or retry code that never runs.',
  fix: 'Track unacked values per neighbor and resend them every 500 ms to 1 s until they are acked. Either define an ack message or use an RPC with a timeout.',
  /** Every forward must carry a value. Other traffic, such as digests, suggests a repair mechanism with a different bug. */
  *evidence(run) {
    const groups = groupValueSends(run, workload)
    if (groups.some(({ messages }) => messages.length > 1)) return
    const withValues = new Set(groups.flatMap(({ messages }) => messages))
    if (run.index.serverMessages.some((sent) => isForward(sent) && !withValues.has(sent))) return
    for (const { src, dest, value, messages } of groups) {
      const [attempt] = messages
      const drop = attempt?.drops.find(({ reason }) => reason === 'partition' || reason === 'loss')
      if (attempt === undefined || drop === undefined || !isForward(attempt)) continue
      if (run.index.replicaState.get(JSON.stringify(value))?.learned.has(dest) === true) continue
      const outcome =
        drop.reason === 'partition' ? `the partition "${drop.by}" dropped it` : 'the network lost it'
      yield cite(
        [attempt],
        `${src} sent ${formatValue(value)} to ${dest} at ${formatTime(attempt.event.at)}, and ${outcome}. No node ever resent a value.`,
      )
    }
  },
  isRefutedBy: (run) =>
    groupValueSends(run, workload).some(({ messages }) => messages.filter(isForward).length > 1),
}
