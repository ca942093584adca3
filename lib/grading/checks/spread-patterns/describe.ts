import { withoutIds } from '../../../simulator/protocol/message.ts'
import { formatList, formatOccurrences, formatTime, formatType, formatValue, pluralize } from '../format.ts'
import { type Step, step } from '../steps.ts'
import { findStallPattern } from './find.ts'
import type { StallPattern } from './pattern.ts'
import type { DeliveredMessage, ReorderedRemoval } from './reordered-removal.ts'
import { findStall, type StalledLink } from './stall.ts'
import type { WaitChain } from './wait-chain.ts'

const maxWaitsShown = 4

/** One note on why a value stopped spreading, or none if the trace matches no known pattern. */
export function explainStall(link: StalledLink): Step[] {
  const stall = findStall(link)
  const pattern = findStallPattern(link)
  if (stall === undefined || pattern === undefined) return []
  const { from, to } = link
  const at = Math.max(stall.startEvent.at, 'at' in pattern ? pattern.at : 0)
  // Naming the newer value tells the shrinker to keep it.
  const value = ('newerValue' in pattern ? pattern.newerValue : undefined) ?? link.value
  return [step.note(at, describePattern(link, pattern), { node: from, link: { from, to }, value })]
}

function describePattern({ run, value, from, to }: StalledLink, pattern: StallPattern): string {
  const label = formatValue(value)
  switch (pattern.kind) {
    case 'dropped-value':
      return `${from} itself no longer had ${label}.`
    case 'arrived-during-rpc': {
      const { requestType, requestedAt, repliedAt } = pattern
      return `${label} arrived while ${from}'s "${requestType}" to ${to} awaited a reply (${formatTime(requestedAt)} to ${formatTime(repliedAt)}). No value that arrived in that interval was sent to ${to}.`
    }
    case 'repeated-batch': {
      const { messages, values } = pattern
      const contents =
        values.length === 1 ? `only ${formatValue(values[0])}` : `the same ${values.length} values`
      return `${from}'s remaining ${pluralize(messages, 'batch', 'batches')} all carried ${contents}, never ${label}.`
    }
    case 'sliding-window': {
      const { messages, values, knownCount } = pattern
      return `${from} had at least ${knownCount} values, but its remaining ${pluralize(messages, 'batch', 'batches')} carried only ${values} each, never ${label}.`
    }
    case 'round-limit':
      return `${from} stopped sending ${label} after ${pluralize(pattern.times.length, 'round')}.`
    case 'hop-limit': {
      const { field, counts } = pattern
      return `${label} stopped after ${pluralize(counts.length, 'hop')}, on which "${field}" was ${formatList(counts.map(String), 8)}.`
    }
    case 'stopped-sending': {
      const { at, type, values, sendsReplies } = pattern
      return `${from} had stopped sending${sendsReplies ? ', except for replies' : ''}. Its last message was ${formatType(type)}${values === 0 ? '' : ` with ${values} values`} at ${formatTime(at)}.`
    }
    case 'skipped-peer': {
      const { messages, dests, sendsReplies, position } = pattern
      const role = run.trace.plan.topology === undefined ? 'peer' : 'neighbor'
      return `${sendsReplies ? 'Apart from replies, ' : ''}${from} sent ${pluralize(messages, 'message')} to ${formatList(dests)} and none to ${to}${position ? `, its ${position} ${role}` : ''}.`
    }
    case 'skipped-value': {
      const { type, values, newerValue } = pattern
      return newerValue === undefined
        ? `${from}'s next "${type}" carried ${values} older values, and no later one carried ${label}.`
        : `${from}'s next "${type}" carried the newer value ${formatValue(newerValue)} but not ${label}.`
    }
    case 'failed-pull': {
      const { times, requestBody, replyBody } = pattern
      return `${to} later pulled from ${from} ${formatOccurrences(times)}. It last sent ${formatValue(withoutIds(requestBody))} and got ${formatValue(withoutIds(replyBody))}.`
    }
  }
}

export function describeWaitChain(waits: WaitChain, at: number): Step {
  const [from = '', to = ''] = waits.nodes
  return step.cause(step.note(at, formatWaitChain(waits), { node: from, link: { from, to } }))
}

function formatWaitChain({ nodes, end }: WaitChain): string {
  const waits = nodes.slice(1).map((node, i) => `${nodes[i]}${i === 0 ? ' waited' : ''} for ${node}`)
  if (end === 'cycle') return `${waits.join(', ')}: a circular wait.`
  const rest = waits.length > maxWaitsShown ? `, and so on through ${nodes.length} nodes` : ''
  const text = `${waits.slice(0, maxWaitsShown).join(', ')}${rest}.`
  return end === 'no-reply' ? `${text} ${nodes.at(-1)} never replied.` : text
}

export function describeReorderedRemoval(node: string, { removed, added }: ReorderedRemoval): Step[] {
  const source = ({ sent: { event } }: DeliveredMessage) => `${formatType(event.body.type)} from ${event.src}`
  return [
    step.event(removed.delivery, `${node} received the removal first, in ${source(removed)}.`),
    step.cause(
      step.event(added.delivery, `${node} then received the element in ${source(added)} and stored it.`),
    ),
  ]
}
