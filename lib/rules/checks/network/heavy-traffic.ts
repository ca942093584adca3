import { groupBy, maxBy, sum } from '../../../common/collections.ts'
import { formatBytes, formatMetric, formatPercent, formatValue, pluralize } from '../../../common/format.ts'
import type { CapName } from '../../../simulator/trace/event.ts'
import { getBodyBytes } from '../../../simulator/trace/lazy-body.ts'
import { defaultCaps } from '../../../simulator/trace/plan.ts'
import { getStartMs } from '../../../simulator/trace/start-times.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import type { Run } from '../run.ts'
import { isStorm } from './storms.ts'

/**
 * Whether the amount of traffic, logs or state stopped the run, as opposed to a storm or to a loop in one handler. Such a
 * run says nothing against the program: it has reached a limit of the simulator.
 */
export const isHeavyTraffic = memoizePerRun((run): boolean => {
  const { end } = run.trace
  const messages = run.index.serverMessages
  switch (end.kind) {
    case 'finished':
    case 'no-program':
    case 'data-race':
    case 'threw':
    case 'stuck':
      return false
    case 'out-of-memory':
      // If one handler is to blame, the end names its node.
      return end.node === '' && !isStorm(run)
    case 'capped': {
      const middle = messages[messages.length >> 1]?.event
      const last = messages.at(-1)?.event
      const endsInBurst =
        last !== undefined && middle?.at === last.at && middle.src === last.src && last.at === end.at
      // A burst of requests or messages runs many handlers in the same instant.
      const isOneHandler =
        endsInBurst && (middle.cause === last.cause || run.triggerOf(last).kind === 'timer')
      const isSendLoop = isOneHandler && end.cap !== 'message-bytes'
      return isCapFromTraffic(run, end) && !isSendLoop && !isStorm(run)
    }
  }
})

function isCapFromTraffic(
  run: Run,
  { cap, limit, at }: { cap: CapName; limit: number; at: number },
): boolean {
  const { length } = run.index.serverMessages
  switch (cap) {
    case 'messages':
    case 'bytes':
      return length > 0
    case 'events':
      // Frequent timers are heavy too, unless they keep the clock from advancing.
      return 20 * length > limit || 20 * at > run.plan.until
    case 'log-lines':
    case 'message-bytes':
      return true
    case 'timers':
      return length > limit
    case 'trace-size':
      return hasLargeMessages(run) || length > defaultCaps.messages
    case 'step-time':
      return hasLargeMessages(run)
    case 'log-loop':
    case 'realms':
    case 'work':
    case 'repeats':
    case 'send-loop':
      return false
  }
}

/** The size at which a message counts as large. Quadratic work on it can take as long as a handler may run. */
export const largeMessageBytes = 20_000
const recentMessages = 100

export function hasLargeMessages({ index }: Run): boolean {
  return index.serverMessages
    .slice(-recentMessages)
    .some(({ event }) => getBodyBytes(event.body) >= largeMessageBytes)
}

/** What the nodes had sent each other when the run stopped, in a sentence or two. */
export function describeTraffic(run: Run): string {
  const messages = run.index.serverMessages.map(({ event: { body } }) => ({
    type: body.type,
    bytes: getBodyBytes(body),
  }))
  const types = [...groupBy(messages, ({ type }) => type)].map(([type, sent]) => ({
    type,
    sent,
    bytes: sum(sent.map(({ bytes }) => bytes)),
  }))
  const heaviest = maxBy(types, ({ bytes }) => bytes)
  if (heaviest === undefined) return 'By then, the nodes had sent each other no messages.'
  const bytes = sum(types.map((type) => type.bytes))
  // The messages include those of startup, so each node's time counts from its own start.
  const seconds =
    sum(run.nodes.map((node) => run.endsAt - getStartMs(run.plan, node))) / run.nodes.length / 1000
  const messagesPerSecond = messages.length / run.nodes.length / seconds
  const rate = seconds >= 1 ? `, or ${formatMetric(messagesPerSecond)}/s per node` : ''
  const largest = formatBytes(maxBy(heaviest.sent, (sent) => sent.bytes)?.bytes ?? 0)
  const share = formatPercent(heaviest.bytes / bytes)
  return (
    `By then, the nodes had sent ${pluralize(messages.length, 'message')} (${formatBytes(bytes)})${rate}. ` +
    `${formatValue(heaviest.type)} messages of up to ${largest} made up ${share} of the bytes.`
  )
}
