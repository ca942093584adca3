import type { History, HistoryEntry, HistoryEvent, HistoryRow } from '../../../analysis/history/history.ts'
import { isAck } from '../../../analysis/propagation/traffic.ts'
import { groupBy } from '../../../common/collections.ts'
import { formatOffset, formatSkew, pluralize } from '../../../common/format.ts'
import { sanitize } from '../../../common/sanitize.ts'
import type { Json } from '../../../simulator/protocol/message.ts'
import { isWrite, withoutIds } from '../../../simulator/protocol/message.ts'
import type { PartitionLinks } from '../../../simulator/trace/event.ts'
import { describeMessage, formatLatency, formatPercent } from '../../format/actions.ts'
import { describeExplainedEvent } from '../../wording/explained-event.ts'
import { describeFields, quoteName } from './fields.ts'
import { describeRequest } from './requests.ts'
import { conjugate, formatEntry, formatTableValue, listBriefly, listNodes } from './values.ts'

type EventGroup<Kind extends HistoryEvent['kind']> = Extract<HistoryEvent, { kind: Kind }>[]

/** In a larger cluster, a caption counts nodes and messages instead of naming them. */
export const maxSmallTableNodes = 12

/** One phrase for each thing that happened in a row. Events that differ only in their nodes share a phrase. */
export function listCaptions(row: HistoryRow, table: History): string[] {
  const groups = groupBy(row.events, (event) => JSON.stringify([event.kind, getGroupKey(event, table)]))
  const rank = ([{ kind }]: [HistoryEvent, ...HistoryEvent[]]) =>
    ['arrival', 'change', 'restamp', 'duplicate', 'drop', 'send', 'other-sends', 'traffic'].indexOf(kind)
  return [...groups.values()]
    .sort((a, b) => rank(a) - rank(b))
    .flatMap((group) => describeGroup(group, row, table))
    .map((caption) => sanitize(caption))
}

function getGroupKey(event: HistoryEvent, { cellKind, nodes }: History): unknown {
  if (event.kind === 'change')
    return [event.gained, event.dropped, event.isReturn, event.isRepeat, event.keepsOthers, event.via]
  if (event.kind === 'restamp') return [event.entries, event.from]
  if (event.kind === 'arrival') return [event.from, event.type]
  // Acks converge on one node, and other messages fan out from one.
  if (event.kind === 'send')
    return [event.body.type, event.values, event.failure, isAck(event.body) ? event.to : event.from]
  if (event.kind === 'request' && cellKind === 'size') return [event.node, event.body.type, event.outcome]
  if (event.kind === 'request' && !isWrite(event.body) && event.body.key === undefined)
    return [withoutIds(event.body), event.outcome, event.quoted, event.reply && withoutIds(event.reply)]
  if (event.kind === 'drop' && nodes.length > maxSmallTableNodes) return event.failure
  if (event.kind === 'drop' && event.failure === 'lost') return event.from
  return event.kind === 'pause' || event.kind === 'resume' ? undefined : event
}

function describeGroup(
  group: [HistoryEvent, ...HistoryEvent[]],
  row: HistoryRow,
  table: History,
): string | string[] {
  const [event] = group
  switch (event.kind) {
    case 'request':
      return describeRequest(event, getNodes(group))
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
      return describeSend(event, group as EventGroup<'send'>, table) + describeSendOutcome(event)
    case 'drop':
      return describeDrop(event, group as EventGroup<'drop'>, table)
    case 'other-sends':
      return `${event.from} also sends ${quoteName(event.type)} to ${listNodes(event.to)}`
    case 'arrival': {
      const receivers = (group as EventGroup<'arrival'>).map(({ to }) => to)
      return `${conjugate(receivers, 'receive')} ${quoteName(event.type)} from ${event.from}`
    }
    case 'restamp': {
      const names = new Set(event.entries.map((entry) => formatEntry(entry, table)))
      const { length } = event.entries
      const nodes = getNodes(group)
      const action =
        names.size < length
          ? `${conjugate(nodes, 'keep')} ${length} versions`
          : `${conjugate(nodes, 'change')} the version`
      return `${action} of ${listBriefly([...names])}${event.from ? `, on hearing from ${event.from}` : ''}`
    }
    case 'explained':
      return describeExplainedEvent(event.event)
    case 'duplicate':
      return pluralize(group.length, 'duplicate')
    case 'traffic':
      return `${pluralize(event.messages, 'message')} sent`
    case 'partition':
      return describePartition(event.links, table)
    case 'heal':
      return event.isLast ? 'the partition heals' : 'one of the partitions heals'
    case 'crash':
      return `${event.node} crashes`
    case 'restart':
      return `${event.node} restarts`
    case 'pause':
    case 'resume':
      return conjugate(getNodes(group), event.kind)
    case 'skew':
      return `${event.node}'s clock is ${formatSkew(Math.abs(event.ms))} ${event.ms < 0 ? 'behind' : 'ahead'}`
    case 'clock':
      return `${event.node}'s clock jumps by ${formatOffset(event.ms)}`
    case 'loss':
      return `the loss rate is now ${formatPercent(event.probability)}`
    case 'latency':
      return `the latency is now ${formatLatency(event.latency)}`
    case 'drop-message':
      return `drop ${describeMessage(event.message)}`
    case 'duplicate-message':
      return `duplicate ${describeMessage(event.message)}`
  }
}

const getNodes = (group: HistoryEvent[]) => group.flatMap((event) => ('node' in event ? event.node : []))

const failures = {
  lost: ': lost',
  'too-large': ': too large',
  discarded: ': discarded',
  'timed-out': ': arrives too late',
  'no-such-node': ': no such node',
}

function describeSendOutcome({ failure, setsMatch }: EventGroup<'send'>[number]): string {
  if (failure) return failures[failure]
  return setsMatch === undefined ? '' : `: their sets ${setsMatch ? 'match' : 'differ'}`
}

function describeDrop(
  { from, to, values, failure }: EventGroup<'drop'>[number],
  group: EventGroup<'drop'>,
  { nodes }: History,
): string {
  if (nodes.length > maxSmallTableNodes)
    return `${group.length} ${failure === 'discarded' || failure === 'timed-out' ? 'discarded' : 'lost'}`
  if (failure === 'discarded') return `${to} discards ${listValues(values)} from ${from}`
  if (failure === 'timed-out') return `${from}'s reply reaches ${to} after its timeout`
  if (failure !== 'lost') return `${from}'s message to ${to}${failures[failure]}`
  if (group.length === 1) return `${from}'s message to ${to} is lost`
  return `${from}'s messages to ${listNodes(group.map((drop) => drop.to))} are lost`
}

/** Draws sides only if the links divide the whole cluster, in both directions. */
function describePartition(links: PartitionLinks, { nodes }: History): string {
  const isCut = (a: string, b: string) =>
    a !== b && links.some(({ from, to }) => from.includes(a) && to.includes(b))
  const sides = [...groupBy(nodes, (node) => nodes.filter((other) => isCut(node, other)).join()).values()]
  const isSplit = sides.every((side) => nodes.every((node) => side.includes(node) !== isCut(side[0], node)))
  const formatSide = (side: string[]) =>
    nodes.length > maxSmallTableNodes ? listNodes(side) : side.join(' ')
  if (isSplit) return `partition: ${sides.map(formatSide).join(' | ')}`
  const ends = nodes.filter((node) => nodes.some((other) => isCut(node, other) || isCut(other, node)))
  const [a = '', b = ''] = ends
  if (ends.length === 2 && isCut(a, b) && isCut(b, a)) return `the link between ${a} and ${b} breaks`
  return links.map(({ from, to }) => `${listNodes(from)} can't send to ${listNodes(to)}`).join('; ')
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
  const act = (verb: string) => conjugate(getNodes(group), verb)
  const hasOneSource = change.from !== undefined && group.every(({ from }) => from === change.from)
  const onHearing = hasOneSource ? `, on hearing from ${change.from}` : ''
  const from = hasOneSource && change.isPassedOn ? ` from ${change.from}` : onHearing
  const list = (entries: HistoryEntry[]) =>
    table.cellKind === 'size'
      ? pluralize(entries.length, 'value')
      : listBriefly(entries.map((entry) => formatEntry(entry, table)))
  const gained = list(change.gained)
  const dropped = list(change.dropped)

  if (change.isRepeat) return `${act('now list')} ${gained} twice${onHearing}`
  if (table.model === 'counter' && gained) return `${act('now read')} ${gained}${onHearing}`
  const member = table.subject?.kind === 'member' ? table.subject.member : 'it'
  if (table.model === 'membership')
    return gained
      ? `${act('list')} ${member} as ${gained}${onHearing}`
      : `${act('drop')} ${member}${onHearing}`
  if (change.gained.length === 0) return `${act('drop')} ${dropped}${onHearing}`
  if (change.dropped.length > 0) {
    const keys = new Set([...change.gained, ...change.dropped].map(({ key }) => key))
    // One message can bring unrelated changes, to several keys or to a set that allows removal.
    return keys.size === 1 && table.model !== 'removable-set'
      ? `${act('replace')} ${dropped} with ${gained}${from}`
      : `${act('learn')} ${gained}${from}; ${act('drop')} ${dropped}`
  }
  if (change.isReturn) return `${act('get')} ${gained} back${from}`
  const isSibling = table.cellKind === 'entries' && change.keepsOthers
  return isSibling ? `${act('keep')} ${gained} too` : `${act('learn')} ${gained}${from}`
}

function describeSend(
  { body, values, isReply }: EventGroup<'send'>[number],
  group: EventGroup<'send'>,
  table: History,
): string {
  const senders = group.map(({ from }) => from)
  const receivers = listNodes(group.map(({ to }) => to))
  const sends = conjugate(senders, 'send')
  // A ping or an ack matters because it arrives, whatever it carries. Siblings can't be counted in an unknown format.
  if (table.model === 'membership' || table.hasSiblings)
    return `${sends} ${quoteName(body.type)} to ${receivers}`
  // Several messages are only counted, because their fields may differ.
  const summary =
    group.length === 1 ? describeFields(body) : `${group.length} ${quoteName(body.type)} messages`
  const content = values.length > 0 ? listValues(values) : summary
  if (isReply) return `${conjugate(senders, 'reply', 'replies')} with ${content}`
  if (isAck(body)) return `${conjugate(senders, 'ack')} to ${receivers}`
  const isRepeated = values.length > 0 && new Set(group.map(({ to }) => to)).size < group.length
  if (isRepeated) return `${sends} ${content} to ${receivers}, in ${group.length} messages`
  return `${sends} ${content} to ${receivers}${values.length > 1 ? ', in one message' : ''}`
}

const listValues = (values: Json[]) => listBriefly(values.map(formatTableValue))
