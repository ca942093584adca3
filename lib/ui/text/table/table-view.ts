import { formatExactTime } from '../../../common/format.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import { formatTable, type TableData } from '../../format/table.ts'
import { justify, measureWidth, pluralize, truncate, wrap } from '../../format/text.ts'
import { formatClockSkew } from '../../models/cluster/active-faults.ts'
import type { NetworkView } from '../../models/cluster/network-view.ts'
import { buildPropagationModel, describeCells } from '../../models/table/build-table.ts'
import { listEventsUntil } from '../../models/table/column-history.ts'
import { listNodeRows } from '../../models/table/node-rows.ts'
import type { ColumnEvent, PropagationModel, TableCursor } from '../../models/table/table-model.ts'
import { namesItsState, renderLegend } from './cells.ts'
import { chooseLayout, listHiddenCounters } from './column-layout.ts'
import { buildNodeTable, expectedHeading } from './node-table.ts'

/** The part of a table that fits a canvas. The terminal UI and `replay` both draw it. */
export type PropagationView = {
  summary: string
  /** Counts the hidden rows and columns. Empty if everything is visible. */
  overflow: string
  /** The lines between the summary and the table. */
  caption: string[]
  table: TableData
  /** The lines below the table, such as the legend and the selected cell. */
  notes: string[]
}

/** The summary, the header, the expected state and the column totals. */
const fixedRows = 4
const maxPrioritizedRows = 10
const minHistoryRows = 3
/** The longest legend needs two rows below this width. */
const maxLegendWidth = 60

/** A row for each node, and a column for each value, key or member. */
export function buildPropagationView(
  network: NetworkView,
  selected: TableCursor,
  canvas: Canvas,
): PropagationView {
  // A playground's viewer follows the newest value by itself.
  const isPlaying = selected.isFollowing && !network.isLive
  const cursor = isPlaying
    ? { ...selected, node: undefined, value: selected.failure && selected.value }
    : selected
  const { width, height, paint, symbols } = canvas
  const model = buildPropagationModel(network, cursor)
  const measureLabel = (node: string) =>
    `${node} x ${formatClockSkew(network, node, cursor.at)}`.trimEnd().length + 1
  const labelWidth = Math.max(expectedHeading.length, ...network.propagation.nodes.map(measureLabel))
  const layout = chooseLayout(model, {
    width,
    labelWidth,
    nodes: network.propagation.nodes,
    canScroll: Number.isFinite(height),
  })
  const rows = listNodeRows(network, cursor.at)
  const legendRows = width < maxLegendWidth ? 2 : 1
  const summary = formatSummary(model, canvas)
  // A live table shares its row with the network, and has a tab of its own for the counters.
  const hiddenCounters =
    network.isLive || isPlaying || rows.length === 1 ? '' : formatHidden(listHiddenCounters(model, layout))
  const join = (...parts: string[]) => parts.filter(Boolean).join('  ')
  // A pane's title says what the cells are, so it needs a caption only for the counts of hidden parts.
  const isPrinted = !Number.isFinite(height)
  const hasHiddenParts =
    layout.columns.length < model.columns.length ||
    rows.length > maxPrioritizedRows ||
    (hiddenCounters !== '' && measureWidth(join(summary, hiddenCounters)) > width)
  // Nodes come first. Spare rows go to the legend, then to the selected cell, and then to the caption.
  const spareRows = height - fixedRows - Math.min(rows.length, maxPrioritizedRows)
  const hasNotes = spareRows >= legendRows
  const selection = spareRows >= legendRows + 2 ? renderSelection(model, cursor, canvas) : []
  const hasCaption = (isPrinted || hasHiddenParts) && spareRows > legendRows + selection.length
  const bodyHeight = height - fixedRows - (hasNotes ? legendRows : 0) - selection.length - Number(hasCaption)

  const { before, visible, after } = sliceAround(
    rows,
    rows.indexOf(cursor.node ?? ''),
    Math.max(1, bodyHeight),
  )
  const cells = visible.flatMap((row) =>
    typeof row === 'string' ? layout.columns.map(({ index }) => model.getCell(row, index)) : [],
  )
  const unnamed = cells.filter((cell) => layout.density !== 'text' || !namesItsState(cell))
  const legend = unnamed.length > 0 ? renderLegend(unnamed, cursor.since, canvas) : ['']
  const freeRows = bodyHeight - visible.length + legendRows - legend.length

  const { up, down, left, right } = symbols.arrows
  const countNodes = (hidden: typeof rows) => hidden.filter((row) => typeof row === 'string').length
  const firstColumn = layout.columns[0]?.index ?? 0
  const hiddenColumns: OverflowSide[] = [
    [left, firstColumn],
    [right, model.columns.length - firstColumn - layout.columns.length],
  ]
  const hiddenNodes: OverflowSide[] = [
    [up, countNodes(before)],
    [down, countNodes(after)],
  ]
  const arrows = formatOverflow(undefined, ...hiddenColumns, ...hiddenNodes)
  const named = join(formatOverflow('column', ...hiddenColumns), formatOverflow('node', ...hiddenNodes))
  // The summary matters more than the names. If even the arrows would cut it off, the counts replace the caption.
  const overflow = [join(named, hiddenCounters), join(arrows, hiddenCounters), arrows || hiddenCounters].find(
    (text) => text === '' || measureWidth(join(summary, text)) <= width,
  )
  const columns =
    isPrinted && layout.density !== 'glyph'
      ? `Cells: ${describeCells(network)}`
      : `Columns: ${model.noun}s, in order`
  const caption = paint('quiet', overflow === undefined ? join(named, hiddenCounters) : columns)
  return {
    summary,
    overflow: overflow ?? (hasCaption ? '' : arrows),
    caption: hasCaption ? [truncate(caption, width, symbols.ellipsis)] : [],
    table: buildNodeTable(visible, { ...canvas, network, model, layout, cursor }),
    notes: hasNotes
      ? [...legend, ...appendHistory(selection, model, cursor, { ...canvas, height: freeRows })]
      : [],
  }
}

export function formatSummary({ summary, marked }: PropagationModel, { paint, symbols }: Canvas): string {
  return marked.length > 0 ? paint('bad', `${symbols.failed} ${summary}`) : summary
}

/** The view as lines of text. */
export function renderView(
  { summary, overflow, caption, table, notes }: PropagationView,
  canvas: Canvas,
): string[] {
  const { paint, width, symbols } = canvas
  return [
    justify(paint('strong', summary), overflow && paint('accent', ` ${overflow}`), width, symbols.ellipsis),
    ...caption,
    ...formatTable(table, canvas).map((line) => line.trimEnd()),
    ...notes,
  ]
}

/** Fills the free rows with the selected column's history. A member's history is short enough for one line. */
export function appendHistory(
  selection: string[],
  model: PropagationModel,
  { at, isFollowing }: TableCursor,
  canvas: Canvas,
): string[] {
  const { width, height, paint, symbols } = canvas
  const hasSpace = height >= minHistoryRows
  const canAbbreviate = model.noun === 'member' && selection[0] === ''
  const hasSubject = model.columns.length > 0 && (selection.length > 0 || isFollowing)
  if (!hasSubject || !(hasSpace || canAbbreviate)) return selection
  const label = model.columns[model.focusColumn]?.label
  const events = listEventsUntil(model.listEvents(model.focusColumn), at)
  if (hasSpace) return [...selection, ...renderHistory(`${model.noun} ${label}`, events, canvas)]
  if (events.length === 0) return selection
  const steps = events.map((event) => `${paint(event.tone, event.label)} ${formatExactTime(event.at)}`)
  const join = (parts: string[]) =>
    `${paint('strong', `${label}:`)} ${parts.join(` ${symbols.arrows.right} `)}`
  // The latest steps explain the current state, so drop the oldest first.
  let line = join(steps)
  for (let first = 1; first < steps.length && measureWidth(line) > width; first++)
    line = join([symbols.ellipsis, ...steps.slice(first)])
  return [truncate(line, width, symbols.ellipsis), ...selection.slice(1)]
}

/** A window of at most `size` items that is centered on `focus` where possible. */
export function sliceAround<Item>(items: Item[], focus: number, size: number) {
  const first = Math.max(0, Math.min(focus - Math.floor(size / 2), items.length - size))
  return {
    before: items.slice(0, first),
    visible: items.slice(first, first + size),
    after: items.slice(first + size),
  }
}

type OverflowSide = [arrow: string, count: number]

/** For example, "↑ 3 ↓ 12 nodes". */
export function formatOverflow(noun: string | undefined, ...sides: OverflowSide[]): string {
  return sides
    .filter(([, count]) => count > 0)
    .map(
      ([arrow, count], index, { length }) =>
        `${arrow} ${noun && index === length - 1 ? pluralize(count, noun) : count}`,
    )
    .join(' ')
}

/** Names the columns that only a wider window shows. */
export function formatHidden(headings: string[]): string {
  return headings.length === 0 ? '' : `${headings.join(', ')} hidden`
}

/** The table in words, for screen readers. */
export function describePropagation(network: NetworkView, cursor: TableCursor): string {
  const model = buildPropagationModel(network, cursor)
  const { summary, noun, columns, focusColumn } = model
  const { node } = cursor
  if (node === undefined || columns.length === 0) return `${summary}.`
  const expected = model.describeExpected(focusColumn)
  return `${summary}. ${titles[noun]} ${columns[focusColumn]?.label} at ${node}: ${model.describeCell(node, focusColumn, 'to')}${expected && ` Expected: ${expected}.`}`
}

const titles = { value: 'Value', key: 'Key', counter: 'Counter', member: 'Member' }

/** Always the same height, so that the table doesn't move when the selection does. */
export function renderSelection(
  model: PropagationModel,
  cursor: TableCursor,
  { width, paint, symbols }: Canvas,
): string[] {
  const victims = model.marked.find((marked) => marked.column === model.focusColumn)?.nodes
  const victim = victims?.find((other) => other === cursor.failure?.node) ?? victims?.[0]
  const node = cursor.node ?? (cursor.isFollowing ? victim : undefined)
  const column = model.columns[model.focusColumn]
  if (node === undefined || column === undefined) return []
  const describe = (other: string, tone: 'title' | 'bad') => {
    const title = `${titles[model.noun]} ${truncate(column.label, 20, symbols.ellipsis)} at ${other}:`
    return `${paint(tone, title)} ${model.describeCell(other, model.focusColumn, symbols.arrows.right)}`
  }
  // A failure often selects the sender, whose own cell is fine.
  const showsVictim = victim !== undefined && model.findMark(node, model.focusColumn) === undefined
  const own = wrap(describe(node, 'title'), width)
  const other = showsVictim ? wrap(describe(victim, 'bad'), width) : []
  const [first = '', ...rest] =
    other.length > 1 ? other : [...(showsVictim ? [own.join(' ')] : own), ...other]
  return (rest.length === 0 ? ['', first] : [first, rest.join(' ')]).map((line) =>
    truncate(line, width, symbols.ellipsis),
  )
}

/** A title and the latest events that fit. */
export function renderHistory(subject: string, events: ColumnEvent[], canvas: Canvas): string[] {
  const { width, height, paint, symbols } = canvas
  if (height < 2 || events.length === 0) return []
  const rows = events
    .slice(1 - height)
    .map(({ at, label, tone, details }) => [formatExactTime(at).padStart(8), paint(tone, label), ...details])
  const columns = Array.from({ length: Math.max(0, ...rows.map(({ length }) => length)) }, () => ({
    heading: '',
  }))
  const count = rows.length < events.length ? ` (${events.length - rows.length} earlier hidden)` : ''
  return [
    ...(rows.length + 1 < height ? [''] : []),
    renderRule(paint('strong', `History of ${subject}`) + count, canvas),
    ...formatTable({ columns, rows }, canvas).slice(1),
  ].map((line) => truncate(line.trimEnd(), width, symbols.ellipsis))
}

/** A section's title, followed by a line to the right edge. */
export function renderRule(title: string, { width, paint, symbols }: RenderOptions): string {
  const length = width - measureWidth(title) - 1
  return length > 0
    ? `${title} ${paint('quiet', symbols.axis.horizontal.repeat(length))}`
    : truncate(title, width, symbols.ellipsis)
}
