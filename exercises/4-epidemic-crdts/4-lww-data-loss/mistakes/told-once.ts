import { cite, formatTime, type Mistake, type Run, step } from '#checks'
import { findMessagesWithWrite, findStoredWrites, getWrites } from '../checks/writes.ts'
import { findFailingRead, findFailingWrite } from './failure.ts'

export const noRetransmission: Mistake = {
  slug: 'told-once',
  title: 'No retransmission',
  cause: 'Each write is sent only once, so a peer that is unreachable at that moment never receives it.',
  fix: 'Exchange state periodically, or resend each version until the peer acks it.',
  *evidence(run, finding) {
    const [read, write] = [findFailingRead(run, finding, 'missing-version'), findFailingWrite(run, finding)]
    if (read === undefined || write === undefined) return
    const messages = findMessagesWithWrite(run, write, read.node)
    const last = messages.at(-1)
    if (
      last === undefined ||
      !messages.every(({ deliveries, drops }) => deliveries.length === 0 && drops.length > 0)
    )
      return
    // A node that no longer has the version can't resend it.
    if (
      findStoredWrites(run, last.event.src, write.key, read.received).includes(write) &&
      !hasRetransmissions(run)
    )
      yield cite(
        [last],
        `At ${formatTime(last.event.at)}, ${step.sent(last, String(write.value)).text} No node ever sent a version to the same peer twice.`,
      )
  },
  isRefutedBy: hasRetransmissions,
}

function hasRetransmissions(run: Run): boolean {
  return getWrites(run).some((write) =>
    run.trace.plan.nodes.some((dest) => {
      const senders = findMessagesWithWrite(run, write, dest).map(({ event }) => event.src)
      return new Set(senders).size < senders.length
    }),
  )
}
