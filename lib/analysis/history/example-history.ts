import { pairwise } from '../../common/collections.ts'
import { Run } from '../../rules/checks/run.ts'
import { usesCustomEncoding } from '../../rules/checks/values/encoded-values.ts'
import type { TableOptions } from '../../rules/grader/lesson.ts'
import { harnessClientId, isWrite } from '../../simulator/protocol/message.ts'
import type { Operation } from '../../simulator/trace/trace-index.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import { compareReplicas } from '../replicas/compare.ts'
import { buildTableFrame } from '../table/build-frame.ts'
import { listCellErrors } from './cell-errors.ts'
import type { History, Violation } from './history.ts'
import { type HistoryMoment, listColumns, listMoments } from './moments.ts'
import { addViolation, completeRow, foldRows, isLandmark, type RowDraft } from './rows.ts'

/** `message` says how the run breaks the rule. */
export type ExampleViolation = Violation & { message: string }

/** `violation` describes the first rule that the run breaks. */
export type ExampleHistory = History & { violation: string | undefined }

/** A program that gossips without end has thousands of rows, which are too many to compare with the model. */
const maxComparedRows = 24
const maxEntriesPerCell = 6
/** Gossip may never stop. After the last change, this many messages, or rows of totals, are enough to show that. */
const idleMessages = 4
const idleSteps = 2

/** Tells a task's example, which has replica state. `failedCheck` is the first violation that the task's checks found in it. */
export function buildExampleHistory(
  network: NetworkView,
  options: TableOptions,
  failedCheck?: ExampleViolation,
): ExampleHistory {
  const run = new Run(network.trace, network.index)
  const { member, stepMs } = options
  const subject = member === undefined ? undefined : ({ kind: 'member', member } as const)
  const all = listMoments(network, {
    ...options,
    events: run.trace.events,
    until: Infinity,
    subject,
    pickedMessages: options.pickMessages?.(run) ?? [],
    showsRequest: (operation) => !isRoutine(operation, run),
  })
  const moments = trimIdleMoments(all)
  const drafts = groupIntoRows(moments, stepMs)
  if (options.messages === 'totals' && stepMs) addTotals(drafts, stepMs, run)
  const broken = failedCheck ?? findBrokenReplica(network, drafts)
  const cellKind = chooseCellKind(run, moments, options)
  // Crosses for late arrivals would hide how the value goes on spreading.
  const listErrors = (node: string, at: number) =>
    listCellErrors(compareReplicas(network, at), node, subject).filter(
      ({ kind }) => kind !== 'late' || cellKind !== 'symbol',
    )
  return {
    nodes: listColumns(network),
    model: run.plan.replicas?.kind ?? 'value-set',
    cellKind,
    stepMs,
    rows: foldRows(broken ? addViolation(drafts, broken, all) : drafts).map((row) =>
      completeRow(row, network, (node) => listErrors(node, row.at)),
    ),
    violation: broken?.message,
  }
}

/** Setup and the final reads aren't part of an example. A read is, if its client also writes. */
function isRoutine({ client, request }: Operation, run: Run): boolean {
  if (client === harnessClientId) return true
  const alsoWrites = run.requests().some((other) => other.client === client && isWrite(other.request))
  return request.type === run.plan.observe?.request.type && !alsoWrites
}

/** Drops what precedes the first request or fault, and most of the messages that follow the last change. */
function trimIdleMoments(moments: HistoryMoment[]): HistoryMoment[] {
  const first = moments.findIndex(({ event }) => isLandmark(event))
  const last = moments.findLastIndex(({ event }) => event.kind !== 'send' && event.kind !== 'other-sends')
  const endsAt = (moments[last + idleMessages] ?? moments.at(-1))?.at ?? 0
  return moments.slice(first).filter(({ at }) => at <= endsAt)
}

/** A row has the events of one instant or, with `stepMs`, those since the previous row. */
function groupIntoRows(moments: HistoryMoment[], stepMs: number | undefined): RowDraft[] {
  const rows: RowDraft[] = []
  for (const { at, id, event, states } of moments) {
    const last = rows.at(-1)
    const rowAt = stepMs && !isLandmark(event) ? Math.ceil(at / stepMs) * stepMs : at
    if (last && rowAt <= last.at) {
      // A landmark ends a step early.
      last.at = rowAt
      if (isLandmark(event) && !last.events.some(isLandmark)) last.eventId = id
      last.events.push(event)
      last.states = states
    } else rows.push({ at: rowAt, eventId: id, events: [event], states })
  }
  return rows
}

/** Adds a row for each step in which nothing changes, and then counts the messages between each row and the next. */
function addTotals(rows: RowDraft[], stepMs: number, run: Run): void {
  const endsAt = Math.min(run.endsAt, (rows.at(-1)?.at ?? 0) + idleSteps * stepMs)
  for (let at = stepMs; at <= endsAt; at += stepMs) {
    const index = rows.findLastIndex((row) => row.at <= at)
    const previous = rows[index]
    if (previous && previous.at < at) rows.splice(index + 1, 0, { at, events: [], states: previous.states })
  }
  for (const [previous, row] of pairwise(rows)) {
    const sent = run.messages().filter(({ event }) => previous.at < event.at && event.at <= row.at)
    row.events.push({ kind: 'traffic', messages: sent.length })
  }
}

/** The first moment at which a replica differs from the task's model in a way that can't be excused. */
function findBrokenReplica(network: NetworkView, rows: RowDraft[]): ExampleViolation | undefined {
  const repeat = network.trace.events.find((event) => event.kind === 'repeat')
  if (repeat) return { at: repeat.at, message: `${repeat.node} returned a value twice.` }
  for (const at of [...rows.slice(0, maxComparedRows).map((row) => row.at), network.propagation.end]) {
    const { marks, headline } = buildTableFrame(network, at)
    if (marks[0]) return { at, message: `${headline}.` }
  }
  return undefined
}

function chooseCellKind(run: Run, moments: HistoryMoment[], options: TableOptions): History['cellKind'] {
  const exceeds = (count: number) =>
    moments.some(({ states }) => states.some(({ entries }) => entries.length > count))
  if (exceeds(maxEntriesPerCell)) return 'size'
  const hasOneValue =
    run.plan.replicas?.kind === 'value-set' && run.index.replicaState.size === 1 && !exceeds(1)
  if (!hasOneValue) return 'entries'
  return options.countsCopies && !usesCustomEncoding(run) ? 'copies' : 'symbol'
}
