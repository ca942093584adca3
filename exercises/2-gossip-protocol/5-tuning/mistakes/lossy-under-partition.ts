import {
  cite,
  findPartitions,
  findValuesInBody,
  formatTime,
  formatValue,
  getWrittenValues,
  lastHealTime,
  type Mistake,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, type SentMessage, type Value } from '#trace'

export const lossyUnderPartition: Mistake = {
  slug: 'lossy-under-partition',
  title: 'No repair after a partition',
  reasons: ['value-missing'],
  cause:
    'The node sends each value just once. If a partition drops the message, the node neither retries nor checks what its peers are missing.',
  fix: 'Add anti-entropy: periodically compare state using a digest or per-sender sequence numbers, and send the missing values.',
  /**
   * A partition dropped a value, which was never resent. A message without values
   * after the heal suggests buggy anti-entropy instead, so it rules out this diagnosis.
   */
  *evidence(run) {
    const healedAt = lastHealTime(findPartitions(run))
    if (healedAt === undefined) return
    const values = getWrittenValues(run, workload)
    const dropped = new Map<Value, SentMessage['event']>()
    const resent = new Set<Value>()
    if (run.index.serverMessages.some((sent) => isControlMessageAfter(sent, healedAt, values))) return
    for (const { event, drops } of run.index.serverMessages) {
      const { dest, at, body } = event
      if (!drops.some(({ reason }) => reason === 'partition') && at < healedAt) continue
      for (const value of findValuesInBody(body, values)) {
        if (at >= healedAt || dropped.get(value)?.dest === dest) resent.add(value)
        else if (!dropped.has(value)) dropped.set(value, event)
      }
    }
    for (const [value, event] of dropped)
      if (!resent.has(value))
        yield cite(
          [event],
          `${event.src} sent ${formatValue(value)} to ${event.dest} at ${formatTime(event.at)}, and a partition dropped it. No node resent it after the last heal at ${formatTime(healedAt)}.`,
        )
  },
}

function isControlMessageAfter(sent: SentMessage, healedAt: number, values: ReadonlySet<Value>): boolean {
  const { at, body } = sent.event
  return at >= healedAt && isForward(sent) && findValuesInBody(body, values).size === 0
}
