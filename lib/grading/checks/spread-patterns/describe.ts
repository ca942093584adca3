import { withoutIds } from '../../../simulator/protocol/message.ts'
import { formatAllOf, formatList, formatTime, formatType, formatValue, pluralize } from '../format.ts'
import { findStallPattern } from './find.ts'
import type { StallPattern } from './pattern.ts'
import type { DeliveredMessage, ReorderedRemoval } from './reordered-removal.ts'
import type { StalledLink } from './stall.ts'
import type { WaitChain } from './wait-chain.ts'

/** Says in a sentence how a value stopped, where the trace shows a rule in it. */
export function explainStall(end: StalledLink): string[] {
  const pattern = findStallPattern(end)
  return pattern === undefined ? [] : [tell(end, pattern)]
}

function tell({ run, value, from, to }: StalledLink, pattern: StallPattern): string {
  switch (pattern.kind) {
    case 'forgot':
      return `From ${formatTime(pattern.at)} on ${from} itself no longer showed it.`
    case 'came-while-waiting': {
      const { request, requestedAt, repliedAt } = pattern
      return `It came between ${from}'s "${request}" to ${to}, at ${formatTime(requestedAt)}, and the answer, at ${formatTime(repliedAt)}; nothing that came in between was sent to ${to}.`
    }
    case 'same-values': {
      const { messages, values } = pattern
      const [only] = values
      const held =
        values.length === 1
          ? `${formatValue(only)} alone`
          : `the same ${values.length}, and not ${formatValue(value)}`
      return `From ${formatTime(pattern.from)} on ${formatAllOf(messages, 'message')} with values that ${from} sent held ${held}.`
    }
    case 'full-lists': {
      const { messages, values, known } = pattern
      return `From ${formatTime(pattern.from)} on ${from} knew ${known} values or more, and sent ${values} in each of ${pluralize(messages, 'message')}; ${formatValue(value)} was in none.`
    }
    case 'few-rounds': {
      const { times } = pattern
      const told =
        times.length > 4
          ? `the last at ${formatTime(times.at(-1) ?? 0)}`
          : `at ${formatList(times.map(formatTime))}`
      return `${from} sent it ${times.length} times, ${told}, and never again.`
    }
    case 'counted-hops': {
      const { field, counts } = pattern
      return `After ${pluralize(counts.length, 'hop')} it went no farther: "${field}" in its messages had gone ${formatList(counts.map(String), 8)}.`
    }
    case 'fell-silent': {
      const { at, type, values, sendsReplies } = pattern
      const what = values === 0 ? formatType(type) : `${formatType(type)} of ${values} values`
      return `${from} had sent its last message by then${sendsReplies ? ', answers aside' : ''}: ${what}, at ${formatTime(at)}.`
    }
    case 'left-out': {
      const { messages, dests, sendsReplies, position } = pattern
      const sent = formatAllOf(messages, 'message').replace(/^./, (first) => first.toUpperCase())
      const whose = run.trace.plan.topology === undefined ? 'its peers' : 'its neighbours'
      const stands = position === undefined ? '' : `, the ${position} of ${whose},`
      return `${sent} that ${from} sent${sendsReplies ? ', answers aside,' : ''} went to ${formatList(dests)}; ${to}${stands} got none.`
    }
    case 'passed-over': {
      const { at, type, values, newer } = pattern
      const next = `${from}'s next ${formatValue(type)}, at ${formatTime(at)}, held`
      return newer === undefined
        ? `${next} ${values} values that had come before, and no later one held it.`
        : `${next} ${formatValue(newer)}, which had come later, and not ${formatValue(value)}.`
    }
    case 'asked-in-vain': {
      const { times, requestBody, replyBody } = pattern
      const often = times === 1 ? 'once; it' : `${times} times; the last time it`
      return `Later ${to} asked ${from} ${often} sent ${formatValue(withoutIds(requestBody))} and got ${formatValue(withoutIds(replyBody))}.`
    }
  }
}

/** Says who waited for whom. */
export function describeWaitChain({ nodes, end }: WaitChain): string {
  const waits = nodes
    .slice(1)
    .map((node, index) => `${nodes[index]}${index === 0 ? ' waited' : ''} for ${node}`)
  const shown = end === 'circle' ? waits : waits.slice(0, mostWaits)
  const all =
    shown.join(', ') + (shown.length < waits.length ? `, and so on: ${nodes.length} nodes in a row` : '')
  switch (end) {
    case 'circle':
      return `${all}: a circle.`
    case 'silent':
      return `${all}, and ${nodes.at(-1)} never answered.`
    case 'open':
      return `${all}.`
  }
}

/** More would say the same. */
const mostWaits = 4

/** Says by which messages a removal came to a node before its element. */
export function describeReorderedRemoval(node: string, { removed, added }: ReorderedRemoval): string {
  const by = ({ sent: { event }, delivery }: DeliveredMessage) =>
    `${formatType(event.body.type)} from ${event.src} at ${formatTime(delivery.at)}`
  return `The removal came to ${node} first, in ${by(removed)}, and the element after it, in ${by(added)}.`
}
