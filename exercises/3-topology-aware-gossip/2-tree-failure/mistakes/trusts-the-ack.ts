import { cite, formatList, formatTime, formatValue, type Mistake } from '#checks'
import { findGaps } from '../checks/fallback-gaps.ts'

export const prematureAck: Mistake = {
  slug: 'trusts-the-ack',
  title: 'Premature ack',
  cause:
    "A node acks a value on arrival and crashes before forwarding it. The sender considers the value delivered, so the crashed node's subtree never receives it.",
  fix: 'Delay your ack until your whole subtree has acked. Alternatively, have every node send a receipt to the origin. A third option is to use heartbeats to detect a neighbor that crashes after acking.',
  *evidence(run, finding) {
    for (const { wait, skipped } of findGaps(run, finding)) {
      const { neighbor, value, ack } = wait
      const ackSend = ack && run.index.sent[ack.message]?.event
      if (
        ackSend === undefined ||
        !run.trace.events.some(({ kind, cause }) => kind === 'crash' && cause === ackSend.id)
      )
        continue
      yield cite(
        [ackSend],
        `${neighbor} acked ${formatValue(value)} at ${formatTime(ackSend.at)} and crashed before forwarding it. No node sent the value to ${formatList(skipped)}, behind ${neighbor}.`,
      )
    }
  },
}
