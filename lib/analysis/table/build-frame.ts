import { estimateWidth } from '../../common/abbreviate.ts'
import { formatDuration } from '../../common/format.ts'
import type { ExplainedFailure } from '../propagation/failure.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import type { PropagatedValue } from '../propagation/propagation.ts'
import { isUnreadable } from '../propagation/unreadable.ts'
import { compareReplicas, hasExpectations, isUngraded, type ReplicaComparison } from '../replicas/compare.ts'
import { type ComparedItem, marks } from '../replicas/model.ts'
import { getReplicaModel } from '../replicas/models.ts'
import { expectedColumn, listItemColumns, listNodeColumns, totalColumn } from './columns.ts'
import { type FrameCell, type FrameColumn, type FrameRow, type TableFrame, toFrameCell } from './frame.ts'
import { writeHeadline } from './headline.ts'
import { getLatencyBucketMs, measureLatency } from './latency.ts'
import { describePartition, listNodeLines } from './nodes.ts'
import type { WindowOptions } from './window.ts'
import { describeOmittedItems, describeOmittedNodes, pickItems, sliceAround } from './window.ts'

export type FrameOptions = {
  failure?: ExplainedFailure | undefined
  /** The frame windows its rows to this many, counting dividers. It has one more if that leaves none out. */
  maxRows?: number
  /** Overrides the layout that suits the run. A row per node also shows each node's traffic. */
  rows?: 'items' | 'nodes' | undefined
  /** The selection, which stays in view. An item is given by one of its values, or by its label. */
  node?: string | undefined
  item?: PropagatedValue | string | undefined
  /** Keeps the newest and the worst values in view, instead of the selected one. */
  isFollowing?: boolean | undefined
  /** Limits the table to the run's first items. */
  itemCount?: number | undefined
}

const maxLabeledNodes = 9
/** Printed output has no height, but a thousand rows or columns would help no one. */
const maxLines = 50

export const isCompactRun = ({ trace }: NetworkView) => trace.plan.nodes.length > maxLabeledNodes

/** Whether the run's table has a row for each value, key or member, and not for each node. */
export function hasItemRows(network: NetworkView): boolean {
  return isCompactRun(network) || getReplicaModel(network.trace.plan)?.isWriteOnce === true
}

/** Compares the replicas with their model at the simulated time `at`. The run must have replica state. */
export function buildTableFrame(network: NetworkView, at: number, options: FrameOptions = {}): TableFrame {
  const whole = compareReplicas(network, at, options.failure)
  const comparison = { ...whole, items: whole.items.slice(0, options.itemCount) }
  const { items } = comparison
  const selected = items.find(
    ({ label, entries }) => label === options.item || entries.some((entry) => entry === options.item),
  )
  const rank = (item: ComparedItem) => (item === selected ? -1 : marks.indexOf(item.marked?.mark ?? 'late'))
  const marked = items.filter((item) => item.marked).sort((a, b) => rank(a) - rank(b))
  const { rows = hasItemRows(network) ? 'items' : 'nodes', maxRows = maxLines } = options
  const layOut = rows === 'items' ? layOutByItem : layOutByNode
  return {
    headline: options.failure ? '' : writeHeadline(comparison, marked, items.length < whole.items.length),
    marks: marked.flatMap(({ label, marked: found }) => (found ? { label, ...found } : [])),
    isUngraded: isUngraded(network, options.failure),
    partition: describePartition(network, at),
    ...layOut(comparison, {
      ...options,
      maxRows: Math.max(1, Math.min(maxRows, maxLines)),
      selected,
      marked,
    }),
  }
}

type Layout = Omit<TableFrame, 'headline' | 'marks' | 'isUngraded' | 'partition'>

type LayoutOptions = FrameOptions & WindowOptions

/** Enough for a float with all its digits. */
const maxLabelWidth = 20
const maxCompactLabelWidth = 14
const maxTextWidth = 24
const symbolWidth = '* '.length

function layOutByItem(comparison: ReplicaComparison, options: LayoutOptions): Layout {
  const { network, at, model, items } = comparison
  const { selected, marked, isFollowing } = options
  const nodes = listNodeLines(network, at, options.node ?? marked[0]?.marked?.nodes[0])
  const isCompact = isCompactRun(network)
  const cellWidth = isCompact
    ? 1
    : items.reduce((widest, item) => Math.max(widest, measureCell(comparison, item)), 2)
  const summaries = listItemColumns(comparison)
  const shown = pickItems(comparison, options)
  return {
    corner: model.noun,
    labelWidth: Math.min(
      isCompact ? maxCompactLabelWidth : maxLabelWidth,
      items.reduce((widest, { label }) => Math.max(widest, estimateWidth(label)), 0),
    ),
    columns: [
      ...nodes.map((node) => ({ ...node, width: cellWidth })),
      ...summaries.map(({ column }) => column),
    ],
    rows: shown.map((item) => ({
      label: item.label,
      isSelected: item === selected && !isFollowing,
      cells: [
        ...nodes.map(({ label }) => buildCell(comparison, item, label)),
        ...summaries.map(({ getCell }) => (item.exists ? getCell(item) : {})),
      ],
    })),
    isCompact,
    omittedColumns: [0, 0],
    omittedRows: describeOmittedItems(comparison, shown),
    caption: isCompact ? explainCharacters(comparison) : undefined,
  }
}

/** Without an expected state for a glyph to stand for, compact cells show which nodes agree. */
function hasLetters({ failure, model, network, items }: ReplicaComparison): boolean {
  if (!model.hasText) return false
  return (
    failure !== undefined ||
    (network.isLive && items.some(({ exists, isUndecided }) => exists && isUndecided))
  )
}

function explainCharacters(comparison: ReplicaComparison): string | undefined {
  if (hasLetters(comparison)) return 'in a row, equal letters are equal values'
  const bucketMs = getLatencyBucketMs(comparison)
  return bucketMs ? `1-9 latency in ${formatDuration(bucketMs)} steps` : undefined
}

function toLetter(text: string, { replicas }: ComparedItem): string | undefined {
  const distinct = [...new Set(replicas.flatMap((replica) => replica.text ?? []))]
  return 'abcdefghijklmnopqrstuvwxyz'[distinct.indexOf(text)]
}

function layOutByNode(comparison: ReplicaComparison, options: LayoutOptions): Layout {
  const { network, at, items } = comparison
  const { maxRows, marked, isFollowing } = options
  const followed = isFollowing ? marked[0] : undefined
  const focus = followed ?? options.selected ?? marked[0] ?? items.findLast(({ exists }) => exists)
  const { before, visible, after } = sliceAround(items, focus ? items.indexOf(focus) : 0, maxLines)
  const summaries = listNodeColumns(comparison, options.rows === 'nodes')
  const allNodes = listNodeLines(network, at, options.node)
  const summaryRows = hasExpectations(comparison) ? 2 : 0
  // If every node fits, no line is needed to count the others.
  const fits = allNodes.length + summaryRows <= maxRows + 1
  const room = Math.max(1, maxRows - summaryRows + Number(fits))
  const hasDividers = allNodes.length + allNodes.filter(({ divider }) => divider).length <= room
  const focusNode = options.node ?? focus?.marked?.nodes[0]
  const nodes = sliceAround(
    allNodes,
    allNodes.findIndex(({ label }) => label === focusNode),
    room,
  )
  const buildSummaryRow = ({ column, getCell }: ReturnType<typeof totalColumn>): FrameRow => ({
    label: column.label,
    isSummary: true,
    cells: visible.map((item) => (item.exists ? getCell(item) : {})),
  })
  const nodeRows = nodes.visible.map(
    (node): FrameRow => ({
      ...node,
      divider: hasDividers ? node.divider : undefined,
      cells: [
        ...visible.map((item) => buildCell(comparison, item, node.label)),
        ...summaries.map(({ getCell }) => getCell(node.label)),
      ],
    }),
  )
  const rows =
    summaryRows === 0
      ? nodeRows
      : [buildSummaryRow(expectedColumn(comparison)), ...nodeRows, buildSummaryRow(totalColumn(comparison))]
  const itemColumns = visible.map(
    (item): FrameColumn => ({
      label: item.label,
      isSelected: item === focus,
      width: Math.max(
        measureCell(comparison, item),
        Math.min(item.width, maxTextWidth),
        Math.min(estimateWidth(item.label), maxLabelWidth),
      ),
      grows: comparison.model.hasText === true,
    }),
  )
  return {
    corner: 'node',
    labelWidth: Math.max(...rows.map(({ label }) => label.length)),
    columns: [...itemColumns, ...summaries.map(({ column }) => column)],
    rows: rows.slice(0, Math.max(2, maxRows + 1)),
    isCompact: false,
    omittedColumns: [before, after],
    caption: rows.some(({ cells }) => cells.some(({ detail }) => detail))
      ? comparison.model.detailLegend
      : undefined,
    omittedRows: describeOmittedNodes(nodes.before, nodes.after),
  }
}

function measureCell(comparison: ReplicaComparison, { width }: ComparedItem): number {
  if (getLatencyBucketMs(comparison)) return symbolWidth + '999 ms'.length
  return comparison.model.hasText ? symbolWidth + Math.min(width, maxTextWidth) : 1
}

function buildCell(comparison: ReplicaComparison, item: ComparedItem, node: string): FrameCell {
  const position = comparison.running.indexOf(node)
  if (position === -1) return { state: 'down', status: 'pending' }
  const replica = item.replicas[position]
  if (replica === undefined) return {}
  if (isUnreadable(comparison.network, node, comparison.at)) return { state: 'unreadable', status: 'pending' }
  return {
    ...toFrameCell(replica, isUngraded(comparison.network, comparison.failure)),
    // Green would say that the replica is correct, which the explanation doesn't.
    ...(comparison.failure && !replica.mark && { status: 'pending' }),
    ...(hasLetters(comparison) && replica.text && { character: toLetter(replica.text, item) }),
    ...(replica.state === 'present' && measureLatency(comparison, item, node)),
  }
}
