import { pairwise } from '../../common/collections.ts'
import { Run } from '../../rules/checks/run.ts'
import { usesCustomEncoding } from '../../rules/checks/values/encoded-values.ts'
import type { TableOptions } from '../../rules/grader/lesson.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import { compareReplicas } from '../replicas/compare.ts'
import { buildTableFrame } from '../table/build-frame.ts'
import { listCellErrors } from './cell-errors.ts'
import type { History, HistoryEvent, HistoryRow, NodeState, TableRule } from './history.ts'
import { emptyState, type HistoryMoment, listMoments } from './moments.ts'

/** A rule that the run breaks at the simulated time `at`. `message` says how. */
export type TableViolation = { at: number; rule: TableRule; message: string }

type RowDraft = { at: number; events: HistoryEvent[]; states: NodeState[] }

/** After this many rows, a table keeps only requests, faults, a violation and its last row. */
const maxRows = 24
const maxEntriesPerCell = 6
/** Gossip may never stop. After the last change, this many messages, or rows of totals, are enough to show that. */
const idleMessages = 4
const idleSteps = 2

/** Tells a finished run that has replica state. `failedCheck` is the first violation that the task's checks found in it. */
export function buildExampleHistory(
  network: NetworkView,
  options: TableOptions,
  failedCheck?: TableViolation,
): History {
  const run = new Run(network.trace, network.index)
  const all = listMoments(run, options)
  const moments = trimIdleMoments(all)
  const drafts = groupIntoRows(moments, options.stepMs)
  if (options.messages === 'totals' && options.stepMs) addTotals(drafts, options.stepMs, run)
  const broken = failedCheck ?? findBrokenReplica(network, drafts)
  if (broken) {
    const states = all.findLast(({ at }) => at <= broken.at)?.states ?? run.nodes.map(() => emptyState)
    const position = drafts.findLastIndex(({ at }) => at <= broken.at) + 1
    const event: HistoryEvent = { kind: 'violation', rule: broken.rule }
    const previous = drafts[position - 1]
    if (previous?.at === broken.at) previous.events.push(event)
    else drafts.splice(position, 0, { at: Math.max(0, broken.at), events: [event], states })
  }

  const rows: HistoryRow[] = []
  let omittedBefore = 0
  for (const [index, draft] of drafts.entries()) {
    const isKept = index < maxRows || index === drafts.length - 1 || draft.events.some(isLandmark)
    if (isKept) rows.push({ ...completeRow(draft, network, run, options), omittedBefore })
    omittedBefore = isKept ? 0 : omittedBefore + 1
  }
  const model = run.plan.replicas?.kind ?? 'value-set'
  return {
    nodes: run.nodes,
    model,
    cellKind: chooseCellKind(run, moments, options),
    stepMs: options.stepMs,
    rows,
    violation: broken?.message,
  }
}

/** A landmark starts a row, and is never left out. */
function isLandmark({ kind }: HistoryEvent): boolean {
  return ['request', 'partition', 'heal', 'crash', 'restart', 'violation'].includes(kind)
}

/** Drops what precedes the first request or fault, and most of the messages that follow the last change. */
function trimIdleMoments(moments: HistoryMoment[]): HistoryMoment[] {
  const first = moments.findIndex(({ event }) => isLandmark(event))
  const last = moments.findLastIndex(({ event }) => event.kind !== 'send')
  const endsAt = (moments[last + idleMessages] ?? moments.at(-1))?.at ?? 0
  return moments.slice(first).filter(({ at }) => at <= endsAt)
}

/** A row has the events of one instant or, with `stepMs`, those since the previous row. */
function groupIntoRows(moments: HistoryMoment[], stepMs: number | undefined): RowDraft[] {
  const rows: RowDraft[] = []
  for (const { at, event, states } of moments) {
    const last = rows.at(-1)
    const rowAt = stepMs && !isLandmark(event) ? Math.ceil(at / stepMs) * stepMs : at
    if (last && rowAt <= last.at) {
      // A landmark ends a step early.
      last.at = rowAt
      last.events.push(event)
      last.states = states
    } else rows.push({ at: rowAt, events: [event], states })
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
function findBrokenReplica(network: NetworkView, rows: RowDraft[]): TableViolation | undefined {
  const repeat = network.trace.events.find((event) => event.kind === 'repeat')
  if (repeat)
    return {
      at: repeat.at,
      rule: { mark: 'duplicated' },
      message: `${repeat.node} returned a value twice.`,
    }
  for (const at of [...rows.slice(0, maxRows).map((row) => row.at), network.propagation.end]) {
    const { marks, headline } = buildTableFrame(network, at)
    if (marks[0]) return { at, rule: { mark: marks[0].mark }, message: `${headline}.` }
  }
  return undefined
}

function completeRow(
  { at, events, states }: RowDraft,
  network: NetworkView,
  run: Run,
  { member }: TableOptions,
) {
  const blocks = (node: string, peer: string) => states[run.nodes.indexOf(node)]?.blocked.includes(peer)
  const cuts = pairwise(run.nodes).filter(
    ([src, dest]) => run.partitionAt(at, { src, dest }) || blocks(src, dest) || blocks(dest, src),
  )
  return {
    at,
    events,
    cells: run.nodes.map((node, index) => ({
      ...(states[index] ?? emptyState),
      errors: listCellErrors(compareReplicas(network, at), node, member),
    })),
    cutBefore: cuts.map(([, node]) => node),
  }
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
