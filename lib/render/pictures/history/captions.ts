import type { History, HistoryEvent, HistoryRow } from '../../../analysis/history/history.ts'
import { getWritten } from '../../../analysis/history/moments.ts'
import { isAck } from '../../../analysis/propagation/traffic.ts'
import { conjugateMark } from '../../../analysis/replicas/model.ts'
import { compareNaturally, groupBy } from '../../../common/collections.ts'
import { formatMetric, pluralize } from '../../../common/format.ts'
import { sanitize } from '../../../common/sanitize.ts'
import { isRecord, type Json } from '../../../simulator/protocol/message.ts'
import { describeFields, quoteName } from './fields.ts'
import { formatTableValue } from './values.ts'

type EventGroup<Kind extends HistoryEvent['kind']> = Extract<HistoryEvent, { kind: Kind }>[]

const maxNamedNodes = 4
/** In a larger cluster, a caption counts nodes and messages instead of naming them. */
export const maxSmallTableNodes = 12

/** One phrase for each thing that happened in a row. Events that differ only in their nodes share a phrase. */
export function listCaptions(row: HistoryRow, table: History): string[] {
  const groups = groupBy(row.events, (event) => JSON.stringify([event.kind, getGroupKey(event, table)]))
  const rank = ([{ kind }]: [HistoryEvent, ...HistoryEvent[]]) =>
    ['change', 'duplicate', 'drop', 'send', 'traffic', 'violation'].indexOf(kind)
  return [...groups.values()]
    .sort((a, b) => rank(a) - rank(b))
    .map((group) => sanitize(describeGroup(group, row, table)))
}

function getGroupKey(event: HistoryEvent, { cellKind, nodes }: History): unknown {
  if (event.kind === 'change')
    return [event.gained, event.dropped, event.isReturn, event.keepsOthers, event.via]
  // Acks converge on one node, and other messages fan out from one.
  if (event.kind === 'send')
    return [event.body.type, event.values, event.failure, isAck(event.body) ? event.to : event.from]
  if (event.kind === 'request' && cellKind === 'size') return [event.node, event.body.type, event.outcome]
  return event.kind === 'drop' && nodes.length > maxSmallTableNodes ? event.isFiltered : event
}

function describeGroup(group: [HistoryEvent, ...HistoryEvent[]], row: HistoryRow, table: History): string {
  const [event] = group
  switch (event.kind) {
    case 'request': {
      const request =
        group.length > 1
          ? `${pluralize(group.length, event.body.type)} at ${event.node}`
          : describeRequest(event)
      return request + outcomes[event.outcome]
    }
    case 'change':
      if (
        table.nodes.length > maxSmallTableNodes &&
        table.cellKind === 'symbol' &&
        event.dropped.length === 0
      )
        return describeReach(row)
      return (
        describeChange(event, group as EventGroup<'change'>, table) +
        (event.via ? `, via "${event.via}"` : '')
      )
    case 'send':
      return (
        describeSend(event, group as EventGroup<'send'>, table) +
        (event.failure ? failures[event.failure] : '')
      )
    case 'drop':
      if (table.nodes.length > maxSmallTableNodes)
        return `${group.length} ${event.isFiltered ? 'discarded' : 'lost'}`
      if (event.isFiltered) return `${event.to} discards ${listValues(event.values)} from ${event.from}`
      return `${event.from}'s message to ${event.to} is lost`
    case 'duplicate':
      return pluralize(group.length, 'duplicate')
    case 'traffic':
      return `${pluralize(event.messages, 'message')} sent`
    case 'partition':
      if (table.nodes.length > 2 && event.sides.flat().length === 2)
        return `the link between ${event.sides.join(' and ')} breaks`
      return `partition: ${event.sides
        .map((side) => side.join(' '))
        .sort()
        .join(' | ')}`
    case 'heal':
      return 'the partition heals'
    case 'crash':
      return `${event.node} crashes`
    case 'restart':
      return `${event.node} restarts`
    case 'violation':
      if ('check' in event.rule) return `breaks the rule "${event.rule.check}"`
      return `${table.model === 'membership' ? 'a member' : 'a value'} ${conjugateMark(event.rule.mark)}`
  }
}

const outcomes = { ok: '', 'no-change': ': no visible change', error: ': rejected', 'no-reply': ': no reply' }
const failures = { lost: ': lost', 'too-large': ': too large', discarded: ': discarded' }

function describeRequest({ client, node, body, quoted }: EventGroup<'request'>[number]): string {
  if (Array.isArray(body.blocked)) return `${node} is told to block ${body.blocked.join(', ')}`
  if (body.type === 'heal') return `${node} is told to heal`
  if (quoted !== undefined) return `${node} reports ${describeMetrics(quoted)}`
  // A store's requests have a prefix, as in vv_write.
  const verb = body.type.replace(/^[a-z]+_/, '')
  const written = getWritten(body)
  const action = written === undefined ? '' : ` ${formatTableValue(written)}`
  // A version vector counts each client's writes, so there it matters which client this is.
  return body.type.startsWith('vv_') ? `${client} ${verb}s${action}` : `${verb}${action} at ${node}`
}

function describeMetrics(metrics: Json): string {
  if (!isRecord(metrics)) return formatTableValue(metrics)
  const format = (value: Json) => (typeof value === 'number' ? formatMetric(value) : formatTableValue(value))
  return Object.entries(metrics)
    .map(([name, value]) => `${name} = ${format(value as Json)}`)
    .join(', ')
}

/** For a run with one value. The total shows how fast it grows, which is hard to see in a row of many cells. */
function describeReach({ cells }: HistoryRow): string {
  const count = cells.filter(({ entries }) => entries.length > 0).length
  return `${pluralize(count, 'node has', 'nodes have')} it`
}

function describeChange(
  change: EventGroup<'change'>[number],
  group: EventGroup<'change'>,
  table: History,
): string {
  const nodes = [...new Set(group.map(({ node }) => node))]
  const act = (verb: string) => `${listNodes(nodes)} ${verb}${nodes.length === 1 ? 's' : ''}`
  const hasOneSource = change.from !== undefined && group.every(({ from }) => from === change.from)
  const from = hasOneSource ? ` from ${change.from}` : ''
  const onHearing = from && `, on hearing${from}`
  const list = (values: Json[]) =>
    table.cellKind === 'size' ? pluralize(values.length, 'value') : listValues(values)
  const gained = list(change.gained)
  const dropped = list(change.dropped)

  if (table.model === 'counter' && gained) return `${act('now read')} ${gained}${onHearing}`
  if (table.model === 'membership')
    return gained ? `${act('list')} it as ${gained}${onHearing}` : `${act('drop')} it${onHearing}`
  if (change.gained.length === 0) return `${act('drop')} ${dropped}${onHearing}`
  if (change.dropped.length > 0) return `${act('replace')} ${dropped} with ${gained}`
  if (change.isReturn) return `${act('get')} ${gained} back${from}`
  const isSibling = table.model === 'register-store' && table.cellKind === 'entries' && change.keepsOthers
  return isSibling ? `${act('keep')} ${gained} too` : `${act('learn')} ${gained}${from}`
}

function describeSend(
  { body, values, isReply }: EventGroup<'send'>[number],
  group: EventGroup<'send'>,
  table: History,
): string {
  const senders = [...new Set(group.map(({ from }) => from))]
  const receivers = listNodes([...new Set(group.map(({ to }) => to))])
  const isSingle = senders.length === 1
  const sends = `${listNodes(senders)} ${isSingle ? 'sends' : 'send'}`
  // A ping or an ack matters because it arrives, whatever it carries.
  if (table.model === 'membership') return `${sends} ${quoteName(body.type)} to ${receivers}`
  // Several messages are only counted, because their fields may differ.
  const summary =
    group.length === 1 ? describeFields(body) : `${group.length} ${quoteName(body.type)} messages`
  const content = values.length > 0 ? listValues(values) : summary
  if (isReply) return `${listNodes(senders)} ${isSingle ? 'replies' : 'reply'} with ${content}`
  if (isAck(body)) return `${listNodes(senders)} ${isSingle ? 'acks' : 'ack'} to ${receivers}`
  return `${sends} ${content} to ${receivers}${values.length > 1 ? ', in one message' : ''}`
}

function listNodes(nodes: string[]): string {
  return nodes.length > maxNamedNodes ? `${nodes.length} nodes` : nodes.sort(compareNaturally).join(', ')
}

const listValues = (values: Json[]) => values.map(formatTableValue).sort(compareNaturally).join(', ')
