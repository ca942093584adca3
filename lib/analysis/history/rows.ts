// Turns a run's moments into the rows of its history.

import { pairwise } from '../../common/collections.ts'
import { findPartitionOnLink } from '../../rules/checks/partitions.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import type { CellError, HistoryEvent, HistoryRow, NodeState, Violation } from './history.ts'
import { emptyState, type HistoryMoment, listColumns } from './moments.ts'

export type RowDraft = Pick<
  HistoryRow,
  'at' | 'eventId' | 'events' | 'violation' | 'omitted' | 'isBlamed'
> & {
  states: NodeState[]
}

/** Of more rows than this between two landmarks, only the first and last few are kept. */
const maxRowsBetweenLandmarks = 14
const keptRows = { first: 7, last: 2 }
/** Folding fewer rows than this would save almost nothing. */
const minFoldedRows = 3

/** A landmark is a request, a fault or an event that decides a failure. It's never left out. */
export function isLandmark({ kind }: HistoryEvent): boolean {
  return !['change', 'restamp', 'send', 'other-sends', 'arrival', 'drop', 'duplicate', 'traffic'].includes(
    kind,
  )
}

/** Drops what precedes the first landmark, such as a counter's initial 0. */
export function dropStartup(moments: HistoryMoment[]): HistoryMoment[] {
  const first = moments.findIndex(({ at, event }) => at > 0 || isLandmark(event))
  return first === -1 ? [] : moments.slice(first)
}

/** Puts the violation on the last row of its instant, or else on a new one. */
export function addViolation(rows: RowDraft[], violation: Violation, moments: HistoryMoment[]): RowDraft[] {
  const { at } = violation
  const index = rows.findLastIndex((row) => row.at <= at)
  const previous = rows[index]
  if (previous?.at === at) return rows.with(index, { ...previous, violation })
  const states = moments.findLast((moment) => moment.at <= at)?.states ?? []
  return rows.toSpliced(index + 1, 0, { at, events: [], states, violation })
}

/** Leaves out rows that repeat, and the middle of a long series. The last row stays, because it has the final state. */
export function foldRows(rows: RowDraft[]): RowDraft[] {
  const folded: RowDraft[] = []
  let series: RowDraft[] = []
  for (const row of rows) {
    series.push(row)
    if (row.violation || row.events.some(isLandmark) || row === rows.at(-1)) {
      folded.push(...foldSeries(series))
      series = []
    }
  }
  return folded
}

/** Always keeps the last row, which ends the series. */
function foldSeries(series: RowDraft[]): RowDraft[] {
  const contents = series.map(({ events }) => JSON.stringify(events))
  const firstIndexes = new Map(contents.map((content, index) => [content, index] as const).reverse())
  const distinct = [...new Set([...firstIndexes.values(), series.length - 1])].sort((a, b) => a - b)
  const kept =
    distinct.length > maxRowsBetweenLandmarks
      ? [...distinct.slice(0, keptRows.first), ...[...series.keys()].slice(-keptRows.last)]
      : distinct
  return pairwise([-1, ...kept]).flatMap(([previous, index]) => {
    const count = index - previous - 1
    if (count < minFoldedRows) return series.slice(previous + 1, index + 1)
    const isRepeat = !distinct.some((other) => previous < other && other < index)
    return { ...(series[index] as RowDraft), omitted: { count, isRepeat } }
  })
}

/** Adds the partitions in effect, and each node's errors. */
export function completeRow(
  { states, ...row }: RowDraft,
  network: NetworkView,
  listErrors: (node: string) => CellError[],
): HistoryRow {
  const nodes = listColumns(network)
  const isBlocked = (from: string, to: string) =>
    findPartitionOnLink(network.partitions, from, to, row.at) ||
    states[nodes.indexOf(from)]?.blocked.includes(to)
  return {
    ...row,
    cells: nodes.map((node, index) => ({ ...(states[index] ?? emptyState), errors: listErrors(node) })),
    cutBefore: pairwise(nodes).flatMap(([left, right]) =>
      isBlocked(left, right) || isBlocked(right, left) ? right : [],
    ),
  }
}
