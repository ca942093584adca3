// The history of a run that wasn't written to be shown: a graded run, or a playground's.

import { isDeepStrictEqual } from 'node:util'
import { countPrefix, pairwise } from '../../common/collections.ts'
import { memoizeFold } from '../../rules/checks/memoize-per-run.ts'
import { harnessClientId, isClient, isWrite } from '../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import type { Operation, SentMessage } from '../../simulator/trace/trace-index.ts'
import type { LocatedFailure } from '../propagation/failure.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import { valuesAt } from '../propagation/propagation.ts'
import { compareReplicas } from '../replicas/compare.ts'
import { listCellErrors } from './cell-errors.ts'
import type { CellError, History, HistoryEvent } from './history.ts'
import { type HistoryMoment, listColumns, listMoments } from './moments.ts'
import { addViolation, completeRow, dropStartup, foldRows, isLandmark, type RowDraft } from './rows.ts'
import { addSettings } from './settings.ts'
import { concernsSubject, type HistorySubject } from './subject.ts'

/** What fits in 80 columns. A set's cell can shrink to one symbol, but the others hold a word or a number. */
const maxNodes = { set: 25, other: 8 }
/** Writes and faults, each of which takes a row. */
const maxActions = 40
/** A program can make a small plan busy, by changing its state without end. */
const maxKeyEvents = 10_000
/** A longer history merges the rows in which one change spreads, up to this many nodes in a row. */
const maxUnmergedRows = 12
const maxMergedEvents = 4

/** Whether the run can be told as a history. Its plan rules out a busy run before any event is read. */
export function isSmallRun(network: NetworkView): boolean {
  const { nodes, replicas, operations, faults } = network.trace.plan
  if (replicas === undefined || operations.some(({ isTraffic }) => isTraffic)) return false
  const isSet = replicas.kind === 'value-set' || replicas.kind === 'removable-set'
  return (
    nodes.length <= (isSet ? maxNodes.set : maxNodes.other) &&
    operations.filter(({ body }) => isWrite(body)).length + faults.length <= maxActions &&
    listKeyEvents(network).length <= maxKeyEvents
  )
}

/** A playground rebuilds its history on every frame, so it can't afford to read all of its gossip again. */
const listKeyEvents = memoizeFold(() => {
  const events: TraceEvent[] = []
  function append(event: TraceEvent): void {
    if (isKeyEvent(event)) events.push(event)
  }
  return { append, read: () => events }
})

function isKeyEvent(event: TraceEvent): boolean {
  if ('src' in event) return isClient(event.src) ? event.src !== harnessClientId : event.kind === 'drop'
  return event.kind !== 'timer' && event.kind !== 'log'
}

type RunHistoryOptions = {
  /** The simulated time in ms at which the history ends. */
  until: number
  /** `rule` is the heading of the failure's report, if it has one. */
  failure?: (LocatedFailure & { rule: string | undefined }) | undefined
  subject?: HistorySubject | undefined
}

/** Tells a run for which `isSmallRun` holds. Only its last row has marks, so they agree with the failed check. */
export function buildRunHistory(network: NetworkView, options: RunHistoryOptions): History {
  const { until, failure, subject } = options
  const cited = listCitedMessages(network, failure)
  const endId = (!network.isLive && findNextWrite(network, failure)?.id) || Infinity
  const showsRequest = (operation: Operation) =>
    cited.some((sent) => sent === operation.sent || sent === operation.sent.reply) ||
    isWorthTelling(operation, network, subject)
  const told = listMoments(network, {
    events: [...listKeyEvents(network), ...cited.map(({ event }) => event)].filter(({ id }) => id < endId),
    until,
    subject,
    pickedMessages: cited,
    showsRequest,
    spellsOutRequests: true,
  })
  const moments = addSettings(told, network.trace.plan, until)
  // Membership has no writes, so its history would be empty until the first fault.
  const instants = groupByInstant(subject?.kind === 'member' ? moments : dropStartup(moments))
  const merged = instants.length > maxUnmergedRows ? mergeSpreads(instants) : instants
  // The replica model sees only the end of an instant.
  const errors = markNamedNodes(endId === Infinity ? findErrors(network, options) : new Map(), failure)
  const violation = {
    at: until,
    rule: failure?.rule,
    isStar: failure?.check.required === false,
  }
  const drafts = foldRows(failure || errors.size > 0 ? addViolation(merged, violation, moments) : merged)
  const shownMessages = moments.filter(({ event }) => event.kind === 'send' || event.kind === 'drop').length
  const writes = network.index.operations.filter(
    ({ request, invokedAt }) => isWrite(request) && invokedAt <= until,
  )
  const keys = new Set(valuesAt(network.propagation, until).map(({ record }) => record?.key))
  return {
    nodes: listColumns(network),
    model: network.trace.plan.replicas?.kind ?? 'value-set',
    cellKind: subject?.kind === 'value' ? 'symbol' : 'entries',
    subject,
    omittedWrites: writes.filter((write) => !showsRequest(write)).length,
    hasSeveralKeys: subject === undefined && keys.size > 1,
    omitsMessages:
      shownMessages > 0 &&
      countPrefix(network.index.serverMessages, ({ event }) => event.at <= until) > shownMessages,
    hasMergedRows: merged.length < instants.length,
    rows: drafts.map((row) => completeRow(row, network, (node) => (row.violation && errors.get(node)) || [])),
  }
}

/** The messages in the failed check's steps, which Why shows too. */
function listCitedMessages(
  { trace, index }: NetworkView,
  failure: LocatedFailure | undefined,
): SentMessage[] {
  return (failure?.check.steps ?? []).flatMap(({ eventId = -1, isContext }) => {
    const event = trace.events[eventId]
    return (!isContext && event && 'message' in event && index.sent[event.message]) || []
  })
}

/** A script sends all its requests in one instant, so it can go on writing after the reply that failed. */
function findNextWrite({ index }: NetworkView, failure: LocatedFailure | undefined): TraceEvent | undefined {
  const last = failure?.check.steps?.findLast(({ at, eventId }) => at === failure.at && eventId !== undefined)
  const isNext = ({ request, sent: { event } }: Operation) =>
    isWrite(request) && event.at === last?.at && event.id > (last.eventId ?? Infinity)
  return index.operations.find(isNext)?.sent.event
}

/** A playground's requests are the user's own. A graded run's reads only repeat its cells. */
function isWorthTelling(
  { client, request, invokedAt }: Operation,
  { isLive, trace: { plan } }: NetworkView,
  subject: HistorySubject | undefined,
): boolean {
  if (client === harnessClientId || invokedAt < 0) return false
  if (isLive) return true
  const hasFields = Object.keys(plan.contract[request.type] ?? {}).length > 0
  const isRead = request.type === plan.observe?.request.type || !(hasFields || request.type === 'heal')
  return !isRead && (!isWrite(request) || concernsSubject(request, subject))
}

/** Each write starts a row, and so does each other kind of landmark, because the order within an instant can matter. */
function groupByInstant(moments: HistoryMoment[]): RowDraft[] {
  const rows: RowDraft[] = []
  for (const { at, event, states } of moments) {
    const last = rows.at(-1)
    const previous = last?.events.at(-1)
    const isNewKind = isLandmark(event) && event.kind !== previous?.kind
    const startsRow = isNewKind || isWriteEvent(event) || (isLandmark(event) && isWriteEvent(previous))
    if (last && (last.at === at || at < 0) && !startsRow) {
      last.events.push(event)
      last.states = states
    } else rows.push({ at, events: [event], states })
  }
  return rows
}

const isWriteEvent = (event: HistoryEvent | undefined) => event?.kind === 'request' && isWrite(event.body)

/** Joins consecutive rows in which the same thing happens to different nodes. */
function mergeSpreads(rows: RowDraft[]): RowDraft[] {
  const merged: RowDraft[] = []
  for (const row of rows) {
    const events = [...(merged.at(-1)?.events ?? []), ...row.events]
    const isOneSpread = pairwise(events).every(([a, b]) => haveSameEffect(a, b))
    if (merged.length > 0 && isOneSpread && events.length <= maxMergedEvents)
      merged.splice(-1, 1, { ...row, events })
    else merged.push(row)
  }
  return merged
}

function haveSameEffect(a: HistoryEvent, b: HistoryEvent): boolean {
  if (a.kind === 'drop' && b.kind === 'drop') return a.from === b.from && a.to !== b.to
  if (a.kind !== 'change' || b.kind !== 'change') return false
  return isDeepStrictEqual([a.gained, a.dropped], [b.gained, b.dropped])
}

/** The errors of each node whose state is wrong. */
function findErrors(network: NetworkView, { until, failure, subject }: RunHistoryOptions) {
  const comparison = compareReplicas(network, until, failure)
  const errors = new Map<string, CellError[]>()
  for (const node of comparison.running) {
    const own = listCellErrors(comparison, node, subject)
    if (own.length > 0) errors.set(node, own)
  }
  return errors
}

/** A node that the check names is wrong even if its state is right. */
function markNamedNodes(errors: Map<string, CellError[]>, failure: LocatedFailure | undefined) {
  const blamed = failure?.node !== undefined && errors.size === 0 ? [failure.node] : []
  for (const node of failure?.check.nodes ?? blamed)
    if (!errors.has(node)) errors.set(node, [{ kind: 'named' }])
  return errors
}
