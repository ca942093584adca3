import { hasPropagation, hasReplicaState } from '../../../grading/cluster/network-view.ts'
import { buildPropagationModel, describeCells } from '../../models/table/build-table.ts'
import type { PropagationModel } from '../../models/table/table-model.ts'
import { getTableFailure, type RunViewerState } from '../../models/viewer/viewer-state.ts'
import type { PageCell, PageTable, TimeSeries } from '../player/run-data.ts'
import { appendChange, clip, downsample, sortTimes } from './sampling.ts'

export const maxColumns = { counter: 1, value: 10, key: 10, member: 25 }
const maxRows = 50
/** Limits the number of samples times the number of cells. */
const maxEvaluations = 30_000
const maxSamples = 500
const maxCellChanges = 4000

/** Records the propagation table as it changes. It's exact at `anchors`, and at any time if the run is small. */
export function buildPageTable(
  viewer: RunViewerState,
  anchors: number[],
  omit: (note: string) => void,
): PageTable | undefined {
  const { network, flow, chart } = viewer
  const showsFailure = viewer.focus !== undefined && hasReplicaState(network)
  if (!hasPropagation(network) && !showsFailure) return undefined
  const buildModel = (at: number) =>
    buildPropagationModel(network, {
      at,
      since: at,
      value: flow.value,
      member: chart?.subject,
      failure: getTableFailure({ ...viewer, at }),
    })
  const allNodes = network.propagation.nodes
  const nodes = allNodes.slice(0, maxRows)
  const initial = buildModel(viewer.at)
  const columns = pickColumns(
    initial,
    nodes,
    Math.min(maxColumns[initial.noun], getColumnBudget(viewer, initial)),
  )
  if (columns.length < initial.columns.length)
    omit(`The table shows ${columns.length} of ${initial.columns.length} ${initial.noun}s.`)
  if (nodes.length < allNodes.length) omit(`The table shows ${nodes.length} of ${allNodes.length} nodes.`)

  // Only a value's cells show messages in flight.
  const transmissions = initial.noun === 'value' ? network.index.serverMessages : []
  const changes = sortTimes([
    ...network.propagation.changeTimes,
    ...transmissions.flatMap(({ event, deliveries, drops }) =>
      [event, ...deliveries, ...drops].map(({ at }) => at),
    ),
  ])
  const budget = Math.min(maxSamples, Math.ceil(maxEvaluations / (nodes.length * columns.length)))
  const times = sortTimes([0, ...anchors, ...downsample(changes, budget)])
  if (changes.length > budget)
    omit(`The table was sampled at ${times.length} times, and can lag between them.`)

  const summary: TimeSeries<string> = []
  const expected = columns.map((): TimeSeries<string> => [])
  const rows = nodes.map((node) => ({ node, cells: columns.map((): TimeSeries<PageCell> => []) }))
  for (const [sample, at] of times.entries()) {
    const model = buildModel(at)
    appendChange(summary, at, clip(`${model.marked.length > 0 ? '✗ ' : ''}${model.summary}`, 120))
    for (const [index, column] of columns.entries())
      appendChange(expected[index] ?? [], at, clip(model.describeExpected(column), 48))
    for (const { node, cells } of rows)
      for (const [index, column] of columns.entries()) {
        const { state, text = state === 'absent' ? '' : state, changedAt = at } = model.getCell(node, column)
        // Each cell records when it changed, so arrivals are exact even between samples.
        const from = changedAt > (times[sample - 1] ?? at) ? changedAt : at
        appendChange(cells[index] ?? [], from, [state, clip(text.trim(), 48), model.isUpToDate(node, column)])
      }
  }
  return {
    caption: describeCells(network),
    columns: columns.map((column) => clip(initial.columns[column]?.label ?? '', 24)),
    focusColumn: flow.value || chart ? columns.indexOf(initial.focusColumn) : -1,
    totalHeading: initial.totals.column,
    summary,
    expected,
    rows,
  }
}

/** Members and keys can change without limit, and the page stores every change. */
function getColumnBudget(
  { network: { propagation } }: RunViewerState,
  { columns }: PropagationModel,
): number {
  const changes = propagation.values.flatMap(({ presence }) => [...presence.values()].flat()).length
  return Math.max(1, Math.floor((maxCellChanges * columns.length) / Math.max(1, changes)))
}

/** Picks the followed column, then those that are marked or that the nodes disagree on, then the columns nearest the followed one. */
function pickColumns(
  { columns, focusColumn, isUpToDate, marked }: PropagationModel,
  nodes: string[],
  limit: number,
): number[] {
  const nearest = [...columns.keys()].sort((a, b) => Math.abs(a - focusColumn) - Math.abs(b - focusColumn))
  const disputed = nearest.filter((column) => new Set(nodes.map((node) => isUpToDate(node, column))).size > 1)
  const ranked = new Set([
    ...nearest.slice(0, 1),
    ...[...marked.map(({ column }) => column), ...disputed].slice(0, limit / 2),
    ...nearest,
  ])
  return [...ranked].slice(0, limit).sort((a, b) => a - b)
}
