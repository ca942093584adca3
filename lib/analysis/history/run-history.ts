// The history of a run that wasn't written to be shown: a graded run, or a playground's.

import { isDeepStrictEqual } from 'node:util'
import { countPrefix, pairwise } from '../../common/collections.ts'
import { memoizeFold } from '../../rules/checks/memoize-per-run.ts'
import { harnessClientId, isClient, isWrite } from '../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import type { Operation } from '../../simulator/trace/trace-index.ts'
import type { ExplainedFailure } from '../propagation/failure.ts'
import { listMarkedEntries } from '../propagation/marked-entries.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import { valuesAt } from '../propagation/propagation.ts'
import { isUnreadable } from '../propagation/unreadable.ts'
import { compareReplicas, isUngraded } from '../replicas/compare.ts'
import { listCellErrors } from './cell-errors.ts'
import { addDecidingEvents, findEndId, listCitedMessages } from './explained-moments.ts'
import type { History, HistoryEvent, HistoryRow } from './history.ts'
import { type HistoryMoment, listColumns, listMoments, toEntry } from './moments.ts'
import { addViolation, completeRow, dropStartup, foldRows, isLandmark, type RowDraft } from './rows.ts'
import { addSettings } from './settings.ts'
import { concernsSubject, type HistorySubject } from './subject.ts'
import { showsWriterClocks } from './writer-clocks.ts'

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
  failure?: ExplainedFailure | undefined
  subject?: HistorySubject | undefined
}

/** Tells a run for which `isSmallRun` holds. A failed run has its explanation's marks, and any other has the replica model's. */
export function buildRunHistory(network: NetworkView, options: RunHistoryOptions): History {
  const { until, failure, subject } = options
  const cited = failure ? listCitedMessages(network, failure) : []
  const citedEvents = cited.flatMap(({ event, deliveries }) => [event, ...deliveries.slice(0, 1)])
  const endId = failure && !network.isLive ? findEndId(network, failure) : Infinity
  const showsRequest = (operation: Operation) =>
    cited.some((sent) => sent === operation.sent || sent === operation.sent.reply) ||
    isWorthTelling(operation, network, subject)
  const told = listMoments(network, {
    events: [...listKeyEvents(network), ...citedEvents].filter(({ id }) => id < endId),
    until,
    subject,
    pickedMessages: cited,
    showsRequest,
    spellsOutRequests: true,
    showsArrivals: true,
  })
  const withSettings = addSettings(told, network.trace.plan, until)
  const moments = failure ? addDecidingEvents(withSettings, network, failure, until) : withSettings
  // Membership has no writes, so its history would be empty until the first fault.
  const instants = groupByInstant(subject?.kind === 'member' ? moments : dropStartup(moments))
  const merged = instants.length > maxUnmergedRows ? mergeSpreads(instants) : instants
  const shownMessages = told.filter(({ event }) => event.kind === 'send' || event.kind === 'drop').length
  const writes = network.index.operations.filter(
    ({ request, invokedAt }) => isWrite(request) && invokedAt <= until,
  )
  const keys = new Set(valuesAt(network.propagation, until).map(({ record }) => record?.key))
  const { replicas } = network.trace.plan
  return {
    nodes: listColumns(network),
    model: replicas?.kind ?? 'value-set',
    cellKind: subject?.kind === 'value' ? 'symbol' : 'entries',
    subject,
    omittedWrites: writes.filter((write) => !showsRequest(write)).length,
    hasSeveralKeys: subject === undefined && keys.size > 1,
    omitsMessages:
      shownMessages > 0 &&
      countPrefix(network.index.serverMessages, ({ event }) => event.at <= until) > shownMessages,
    hasMergedRows: merged.length < instants.length,
    hasSiblings: replicas?.kind === 'register-store' && replicas.conflicts === 'siblings',
    hasClocks: showsWriterClocks(network),
    isUngraded: isUngraded(network, failure),
    rows: failure
      ? markBlame(merged, moments, network, failure, until)
      : markModelErrors(merged, moments, network, options),
  }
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
  const explainedIds = new Set(moments.flatMap(({ id, event }) => (event.kind === 'explained' ? id : [])))
  for (const [index, { at, id, event, states }] of moments.entries()) {
    const previousId = moments[index - 1]?.id
    const last = rows.at(-1)
    const previous = last?.events.at(-1)
    const isNewKind = isLandmark(event) && event.kind !== previous?.kind
    // A deciding event shares its row only with its own effects, so that a mark can't seem to be about another event.
    const startsRow =
      explainedIds.has(id) || explainedIds.has(previousId)
        ? id !== previousId || previous?.kind === 'explained'
        : isNewKind || isWriteEvent(event) || (isLandmark(event) && isWriteEvent(previous))
    if (last && (last.at === at || at < 0) && !startsRow) {
      last.events.push(event)
      last.states = states
    } else rows.push({ at, eventId: id, events: [event], states })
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

/** Marks the last row, if a replica differs from the model by then. */
function markModelErrors(
  rows: RowDraft[],
  moments: HistoryMoment[],
  network: NetworkView,
  { until, subject }: RunHistoryOptions,
): HistoryRow[] {
  const comparison = compareReplicas(network, until)
  const listErrors = (node: string) =>
    isUnreadable(network, node, until) ? [] : listCellErrors(comparison, node, subject)
  const hasErrors = comparison.running.some((node) => listErrors(node).length > 0)
  return foldRows(hasErrors ? addViolation(rows, { at: until }, moments) : rows).map((row) =>
    completeRow(row, network, (node) => (row.violation ? listErrors(node) : [])),
  )
}

/** A wrong event is marked on its own row, and a wrong state on the last row of its instant. */
function markBlame(
  rows: RowDraft[],
  moments: HistoryMoment[],
  network: NetworkView,
  failure: ExplainedFailure,
  until: number,
): HistoryRow[] {
  const { blame } = failure
  const stateMarks = blame.marks.filter(({ kind, at }) => kind === 'state' && at <= until)
  const drafts = stateMarks.reduce((all, { at }) => addViolation(all, { at }, moments), rows)
  return foldRows(drafts).map((row) => {
    const told = row.events.flatMap((event) => (event.kind === 'explained' ? event.event : []))
    const marks = blame.marks.filter((mark) =>
      mark.kind === 'event' ? told.includes(mark.event) : mark.at === row.violation?.at,
    )
    const isBlamed = told.some((event) => event === blame.event)
    return completeRow({ ...row, isBlamed }, network, (node) =>
      marks
        .filter((mark) => mark.node === node)
        .map((mark) => ({
          kind: 'blamed',
          mark,
          entries: listMarkedEntries(mark, failure, network.propagation.values).map((entry) =>
            toEntry(entry),
          ),
        })),
    )
  })
}
