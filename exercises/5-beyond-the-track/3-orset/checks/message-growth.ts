import { type Finding, fail, formatNumber, formatTime, holds, type Run, step } from '#checks'
import { envelopeBytes, type SentMessage } from '#trace'
import { growthLimit } from '../bounds.ts'

/** Message size must depend on the number of elements, not on the number of past removals. */
export function checkMessageGrowth({ index }: Run): Finding {
  const { earlyUntil, lateFrom, maxRatio } = growthLimit
  const sizeOf = ({ event: { src, dest, body } }: SentMessage) => envelopeBytes(src, dest, body)
  const earlyBytes = Math.max(
    0,
    ...index.serverMessages.filter(({ event }) => event.at < earlyUntil).map(sizeOf),
  )
  const late = index.serverMessages.filter(({ event }) => event.at >= lateFrom)
  const lateBytes = Math.max(0, ...late.map(sizeOf))
  if (lateBytes <= maxRatio * earlyBytes) return holds
  const largest = late.find((sent) => sizeOf(sent) === lateBytes)
  return fail({
    reason: 'messages-grow',
    message: `The largest message grew from ${formatNumber(earlyBytes)} bytes before ${formatTime(earlyUntil)} to ${formatNumber(lateBytes)} after ${formatTime(lateFrom)}, for the same five elements. The limit is ${maxRatio} times the original size.`,
    expected: maxRatio * earlyBytes,
    actual: lateBytes,
    steps: [largest && step.sent(largest)],
  })
}
