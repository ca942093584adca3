import { maxBy, sum } from '../../../common/collections.ts'
import { formatDuration, formatExactTime, formatNumber } from '../../../common/format.ts'
import type { Canvas } from '../../format/render-options.ts'
import type { TableColumn } from '../../format/table.ts'
import { measureWidth, padEnd, pluralize, truncate } from '../../format/text.ts'
import { formatShortTime } from '../../models/cluster/delivery.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import { listRunningNodes } from '../../models/cluster/propagation.ts'
import { countSent } from '../../models/cluster/traffic.ts'
import { buildPropagationModel } from '../../models/table/build-table.ts'
import { getLatencyScale, hasLatencies, measureSpread, type SpreadTime } from '../../models/table/latency.ts'
import { listNodeRows } from '../../models/table/node-rows.ts'
import type { PropagationCell, PropagationModel, TableCursor } from '../../models/table/table-model.ts'
import { pickValueRows, type ValueRows } from '../../models/table/value-rows.ts'
import { renderLegend, styleCell } from './cells.ts'
import { formatBarHeading, formatLevel, renderLatencyBar, renderLatencySummary } from './latency-view.ts'
import { layOutStrip, type NodeStrip, renderRuler, renderStrip, shadeSides } from './node-strip.ts'
import {
  appendHistory,
  formatOverflow,
  formatSummary,
  type PropagationView,
  renderSelection,
} from './table-view.ts'

type Context = Canvas & {
  network: NetworkView
  model: PropagationModel
  cursor: TableCursor
  running: string[]
  strip: NodeStrip
  labelWidth: number
  /** By column. Undefined if the run has no latencies. */
  spreads: SpreadTime[] | undefined
}

/** A column to the right of the cells. */
type SideColumn = Required<TableColumn> & { format(column: number): string }

const minLabelWidth = 7
const maxLabelWidth = 12
const minBarWidth = 12
const maxBarWidth = 40
/** Cells spread out only if the latency and its bar still get this much. */
const minSideWidth = 25
/** Notes give way until this many values fit. */
const minValueRows = 5
/** Printed output has no height, but a thousand rows would help no one. */
const maxValueRows = 50

/** For large clusters: a row for each value, key or member, and a character for each node. */
export function buildValueRowsView(
  network: NetworkView,
  cursor: TableCursor,
  canvas: Canvas,
): PropagationView {
  const context = createContext(network, cursor, canvas)
  const { model, strip, labelWidth, spreads, height, width, paint, symbols } = context
  const isFollowing = cursor.isFollowing || (cursor.value ?? cursor.member) === undefined
  const hasSelection = !isFollowing || (network.isLive && model.noun !== 'value')

  // The summary and the header always take a row. Notes are listed by importance.
  const neededRows = Math.min(minValueRows, model.columns.length)
  let freeRows = height - 2 - neededRows
  const keepIfItFits = (lines: string[]) => {
    if (lines.length > freeRows) return []
    freeRows -= lines.length
    return lines
  }
  const legendRows = keepIfItFits(width < 70 ? ['', ''] : ['']).length
  const partition = keepIfItFits(renderPartition(context))
  const latency = keepIfItFits(
    spreads && spreads.length > 1 ? [renderLatencySummary(network, listLimitedSpreads(context), canvas)] : [],
  )
  const selection = keepIfItFits(hasSelection ? renderSelection(model, cursor, canvas) : [])
  const traffic = keepIfItFits([renderTraffic(context)])

  const count = Math.max(1, Math.min(neededRows + freeRows, maxValueRows, model.columns.length))
  const picked = pickValueRows(model, {
    count,
    isFollowing,
    hasFailed: cursor.failure !== undefined,
    concurrency: spreads ? getLatencyScale(network).concurrency : 0,
    getLatency: spreads && ((column) => spreads[column]?.ms ?? 0),
  })
  const shown = picked.pinned === undefined ? picked.listed : [picked.pinned, ...picked.listed]
  const sideColumns = listSideColumns(context)
  const cells = shown.map((column) => new Map(strip.nodes.map((node) => [node, model.getCell(node, column)])))
  const rows = shown.map((column, row) => {
    const isSelected = hasSelection && column === model.focusColumn
    const drawCell = (node: string) =>
      styleCharacter(cells[row]?.get(node) as PropagationCell, isSelected && node === cursor.node, context)
    return [
      formatLabel(column, { isSelected, isPinned: column === picked.pinned }, context),
      renderStrip(strip, drawCell, canvas),
      ...sideColumns.map(({ format }) => format(column)),
    ]
  })
  // Blank rows keep the notes in place while values are added.
  const padding = Number.isFinite(height)
    ? Array.from({ length: Math.max(0, count - rows.length) }, () => [])
    : []

  const allCells = cells.flatMap((row) => [...row.values()])
  const legend = renderLegend(
    allCells.filter((cell) => !showsDigit(cell)),
    cursor.since,
    canvas,
    [
      ...(allCells.some(showsDigit)
        ? [`${paint('good', '1-9')} latency in ${formatDuration(getLatencyScale(network).unitMs)} steps`]
        : []),
      ...(picked.pinned === undefined ? [] : [`${pinGlyph} worst`]),
    ],
  )
  // A long legend takes the row of the traffic, rather than leave a glyph unexplained.
  const isLegendWrapped = legend.length > legendRows && traffic.length > 0
  const history = appendHistory(selection, model, cursor, {
    ...canvas,
    height: neededRows + freeRows - count,
  })
  const notes = [
    ...partition,
    ...(isLegendWrapped ? [] : traffic),
    ...latency,
    ...legend.slice(0, legendRows + Number(isLegendWrapped)),
    ...history,
  ]
  return {
    summary: formatSummary(model, canvas),
    overflow: formatHiddenParts(picked, shown.length, context),
    caption: [],
    table: {
      columns: [
        { heading: ` ${model.noun}`, width: labelWidth },
        { heading: renderRuler(strip), width: strip.slots.length },
        ...sideColumns,
      ],
      rows: [...rows, ...padding],
      gap: 1,
    },
    notes: notes.map((line) => truncate(line, width, symbols.ellipsis)),
  }
}

function createContext(network: NetworkView, cursor: TableCursor, canvas: Canvas): Context {
  const { nodes, values } = network.propagation
  const model = buildPropagationModel(network, cursor)
  const running = listRunningNodes(network.propagation, cursor.at)
  const widest = model.columns.reduce(
    (max, { label }) => Math.max(max, measureWidth(label)),
    model.noun.length,
  )
  const labelWidth = Math.max(
    minLabelWidth,
    Math.min(widest + 1, maxLabelWidth, canvas.width - nodes.length - 1),
  )
  // If nodes have to scroll, the total is the only sign of the hidden ones.
  const available = canvas.width - labelWidth - 1
  const withTotal = available - measureTotal(model, nodes) - 1
  const stripWidth = nodes.length <= available ? Math.max(nodes.length, withTotal) : withTotal
  const strip = layOutStrip(
    nodes,
    cursor.node ?? model.marked[0]?.nodes[0],
    withTotal - minSideWidth,
    stripWidth,
  )
  const spreads = hasLatencies(network)
    ? values.map((value) => measureSpread(value, running, cursor.at))
    : undefined
  return { ...canvas, network, model, cursor, running, strip, labelWidth, spreads }
}

const measureTotal = ({ totals }: PropagationModel, { length }: string[]) =>
  Math.max(totals.column.length, `${length}/${length}`.length) + 1

/** The columns that fit beside the cells, most important first. */
function listSideColumns(context: Context): SideColumn[] {
  const { network, model, running, spreads, strip, labelWidth, width, paint, symbols } = context
  const marks = new Map(model.marked.map(({ column, mark }) => [column, mark]))
  const ifWritten = (format: SideColumn['format']) => (column: number) =>
    model.writtenColumns.includes(column) ? format(column) : ''
  const columns: SideColumn[] = []
  let remaining = width - labelWidth - strip.slots.length - 2
  const add = (
    heading: string,
    columnWidth: number,
    align: SideColumn['align'],
    format: SideColumn['format'],
  ) => {
    if (columnWidth <= remaining)
      columns.push({ heading, width: columnWidth, align, format: ifWritten(format) })
    remaining -= columnWidth + 1
  }
  add(
    model.totals.column,
    measureTotal(model, network.propagation.nodes),
    'right',
    (column) => `${running.filter((node) => model.isUpToDate(node, column)).length}/${running.length}`,
  )
  if (spreads === undefined) {
    const expectedWidth = Math.max(remaining, ' expected'.length)
    add(' expected', expectedWidth, 'left', (column) => {
      const mark = marks.get(column)
      const verdict = mark ? paint('bad', `  ${symbols.failed} ${mark}`) : ''
      return truncate(` ${model.describeExpected(column)}${verdict}`, expectedWidth, symbols.ellipsis)
    })
    return columns
  }
  const getSpread = (column: number) => spreads[column] as SpreadTime
  add('slowest', 8, 'right', (column) => {
    const { ms, isComplete } = getSpread(column)
    const text = `${isComplete ? '' : '>'}${formatShortTime(ms)}`
    if (marks.has(column)) return paint('bad', text)
    return isComplete ? text : paint('quiet', text)
  })
  const barWidth = Math.max(minBarWidth, Math.min(remaining - 1, maxBarWidth))
  add(` ${formatBarHeading(network, barWidth)}`, barWidth + 1, 'left', (column) => {
    const mark = marks.get(column)
    if (mark && mark !== 'late') return paint('bad', ` ${symbols.failed} ${mark}`)
    return ` ${renderLatencyBar(network, getSpread(column), mark === 'late', { ...context, width: barWidth })}`
  })
  return columns
}

/** Leaves out the values of a warm-up, to which the limit doesn't apply. */
function listLimitedSpreads({ network, model, spreads = [] }: Context): SpreadTime[] {
  const from = network.trace.plan.expects?.latency?.from ?? 0
  return model.writtenColumns
    .filter((column) => (network.propagation.values[column]?.written?.at ?? 0) >= from)
    .flatMap((column) => spreads[column] ?? [])
}

const pinGlyph = '^'

function formatLabel(
  column: number,
  { isSelected, isPinned }: { isSelected: boolean; isPinned: boolean },
  { model, labelWidth, paint, symbols }: Context,
): string {
  const label = truncate(model.columns[column]?.label ?? '', labelWidth - 1, symbols.ellipsis)
  if (isSelected) return paint('title', symbols.pointer + label)
  return isPinned ? paint('strong', pinGlyph + label) : ` ${label}`
}

const showsDigit = ({ state, latencyMs }: PropagationCell) => state === 'present' && latencyMs !== undefined

function styleCharacter(cell: PropagationCell, isSelected: boolean, { network, cursor, symbols }: Context) {
  const { glyph, tone } = styleCell(cell, { density: 'glyph', since: cursor.since, width: 1, symbols })
  const units = showsDigit(cell)
    ? Math.max(1, Math.ceil((cell.latencyMs ?? 0) / getLatencyScale(network).unitMs))
    : Infinity
  // A node that gets a value back after a restart can be off the scale.
  return {
    text: units <= 9 ? String(units) : glyph,
    tone: isSelected ? 'selected' : tone,
  }
}

function renderFooterRow(
  label: string,
  cells: string,
  comment: string,
  { labelWidth, width, paint }: Context,
): string {
  const row = `${padEnd(paint('strong', ` ${label}`), labelWidth)} ${cells}`
  return measureWidth(row) + comment.length + 2 <= width ? `${row}  ${comment}` : row
}

function renderTraffic(context: Context): string {
  const { network, cursor, strip, symbols } = context
  const counts = new Map(network.propagation.nodes.map((node) => [node, countSent(network, node, cursor.at)]))
  const [busiest, most] = maxBy(counts, ([, count]) => count) ?? ['', 0]
  // Full-height bars would run into the row above.
  const trafficLevels = symbols.levels.slice(0, 5)
  const drawCell = (node: string) => ({
    text: formatLevel((counts.get(node) ?? 0) / most, trafficLevels),
    tone: 'quiet' as const,
  })
  const total = pluralize(sum([...counts.values()]), 'message')
  const isTied = [...counts.values()].filter((count) => count === most).length > 1
  const peak = isTied ? `up to ${formatNumber(most)} per node` : `${formatNumber(most)} by ${busiest}`
  return renderFooterRow(
    'sent',
    renderStrip(strip, drawCell, context),
    most === 0 ? total : `${total}, ${peak}`,
    context,
  )
}

/** A run with a partition always has this row, so that the table doesn't move when it starts. */
function renderPartition(context: Context): string[] {
  const { network, cursor, strip, paint } = context
  const rows = listNodeRows(network, cursor.at)
  const divider = rows.find((row) => typeof row !== 'string')?.divider
  if (network.partitions.length === 0) return []
  if (divider === undefined) {
    const heals = network.partitions.map(({ to }) => to).filter((at) => at <= cursor.at)
    return [
      heals.length > 0 ? paint('warn', ` partition healed at ${formatExactTime(Math.max(...heals))}`) : '',
    ]
  }
  const sides = shadeSides(rows, context)
  if (sides.size === 0) return [paint('warn', ` ${divider}`)]
  const cells = renderStrip(strip, (node) => ({ text: sides.get(node) ?? ' ', tone: 'warn' }), context)
  return [renderFooterRow('sides', cells, divider, context)]
}

function formatHiddenParts(
  { stride }: ValueRows,
  shownCount: number,
  { model, strip, symbols }: Context,
): string {
  const hidden = model.writtenColumns.length - shownCount
  const values =
    stride > 1
      ? `sample of ${shownCount}`
      : `${symbols.arrows.up}${symbols.arrows.down} ${formatNumber(hidden)} more`
  const nodes = formatOverflow(
    'node',
    [symbols.arrows.left, strip.hiddenBefore],
    [symbols.arrows.right, strip.hiddenAfter],
  )
  return [hidden > 0 && values, nodes].filter(Boolean).join('  ')
}
