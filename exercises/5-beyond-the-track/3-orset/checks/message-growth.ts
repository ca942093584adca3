import { type Finding, formatNumber, formatTime, holds, type Run } from '#checks'
import { envelopeBytes, type SentMessage } from '#trace'
import { growth } from '../bounds.ts'

/** With as many elements as at first, messages are about as long as at first, however many removals there were. */
export function messagesStayShort({ index }: Run): Finding {
  const { earlyUntil, lateFrom, atMost } = growth
  const longest = (sent: SentMessage[]) =>
    Math.max(0, ...sent.map(({ event: { src, dest, body } }) => envelopeBytes(src, dest, body)))
  const early = longest(index.serverMessages.filter(({ event }) => event.at < earlyUntil))
  const late = longest(index.serverMessages.filter(({ event }) => event.at >= lateFrom))
  if (late <= atMost * early) return holds
  return {
    kind: 'fails',
    at: lateFrom,
    message: `Until ${formatTime(earlyUntil)} the longest message had ${formatNumber(early)} bytes, and from ${formatTime(lateFrom)} on ${formatNumber(late)}: more than ${atMost} times as many, for the same five elements.`,
  }
}
