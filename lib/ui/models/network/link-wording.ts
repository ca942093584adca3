import { formatExactTime, formatValue, pluralize } from '../../../common/format.ts'
import type { Body } from '../../../simulator/protocol/message.ts'
import { sanitize, truncate } from '../../format/text.ts'
import { formatStored, formatValueLabel, type NodeHealth, presenceAt } from '../cluster/propagation.ts'
import { formatBody } from '../evidence/messages.ts'
import type { LinkEvent, LinkHistory, SendOutcome } from './link-history.ts'

/** `isProblem` is set if the value failed to cross the link. */
export type LinkHistoryRow = { time: string; text: string; isProblem: boolean }

export function formatHistoryTitle({ from, to, endsAtDelivery }: LinkHistory): string {
  return endsAtDelivery ? `How ${to} got it` : `Events at ${from} and ${to}`
}

/** One sentence for each event. */
export function describeLinkHistory(history: LinkHistory): LinkHistoryRow[] {
  return history.events.map((event) => ({
    time: formatEventTime(event),
    text: sanitize(describeEvent(event, history)),
    isProblem: isProblem(event),
  }))
}

function isProblem(event: LinkEvent): boolean {
  if (event.kind !== 'sends') return event.kind === 'silence'
  return event.outcome !== 'arrives' && event.outcome !== 'in-flight'
}

function formatEventTime(event: LinkEvent): string {
  const start = formatExactTime(event.at)
  // A silence is the last row, so it's listed under its end.
  if (event.kind === 'silence')
    return Number.isFinite(event.until) ? `until ${formatExactTime(event.until)}` : 'to end of run'
  const end = event.kind === 'sends' ? formatExactTime(event.lastAt) : start
  return end === start ? start : `${start}-${end}`
}

function describeEvent(event: LinkEvent, { from, to, value }: LinkHistory): string {
  const label = value && (value.record ? formatStored(value) : formatValueLabel(value))
  switch (event.kind) {
    case 'request': {
      const { client, node, reply } = event.operation
      const { kind, argument } = event.update
      const rejection = reply?.body.type === 'error' ? ': rejected' : ''
      return `${client} asked ${node} to ${kind} ${formatValue(argument)}${rejection}`
    }
    case 'stored':
      return `${event.node} stored ${label}${event.source ? ` from ${event.source}` : ''}`
    case 'discarded':
      return `${event.node} no longer has ${label}`
    case 'health':
      return `${event.node} ${healthChanges[event.state]}`
    case 'cut':
      return 'a partition cut the link'
    case 'healed':
      return 'the partition healed'
    case 'sends': {
      const noun = event.types.length === 1 ? `${formatValue(event.types[0])} message` : 'message'
      const messages = pluralize(event.count, noun)
      const outcome = outcomes[event.outcome]
      if (value === undefined) return `${from} sent ${messages}: ${outcome}`
      // A tombstone or a request names a value that its sender doesn't have.
      const verb = presenceAt(value, from, event.at) ? 'sent' : 'mentioned'
      return `${from} ${verb} ${label} in ${messages}: ${outcome}`
    }
    case 'received': {
      const { src, dest, body } = event.message.event
      const answered = event.request ? `, a reply to ${quoteBody(event.request.event.body)}` : ''
      return `${dest} got ${quoteBody(body)} from ${src}${answered}`
    }
    case 'silence': {
      const since = `after ${formatExactTime(event.at)}`
      const dropped = event.lastDrop?.event
      if (event.otherMessages === 0 && dropped)
        return `${from} sends ${to} nothing after its dropped "${dropped.body.type}" at ${formatExactTime(dropped.at)}`
      if (event.otherMessages === 0) return `${from} sends ${to} nothing ${since}`
      return `${from} sends ${to} ${pluralize(event.otherMessages, 'message')} ${since}, without ${label}`
    }
  }
}

const maxBodyWidth = 44
const quoteBody = (body: Body) => truncate(formatBody(body), maxBodyWidth, '...')

const healthChanges: Record<NodeHealth, string> = {
  up: 'is running again',
  down: 'crashed',
  paused: 'paused',
}

const outcomes: Record<SendOutcome, string> = {
  arrives: 'arrived',
  ignored: 'arrived, not stored',
  'in-flight': 'in flight',
  loss: 'dropped (packet loss)',
  partition: 'dropped (partition)',
  manual: 'dropped by you',
  crashed: 'dropped (receiver down)',
  'sender-crashed': 'dropped (sender crashed)',
  filter: "dropped (program's filter)",
  unhandled: 'dropped (no handler)',
  'no-such-node': 'dropped (no such node)',
}
