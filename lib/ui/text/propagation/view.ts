import type { NetworkView } from '../network/network.ts'
import type { Canvas } from '../render-options.ts'
import type { TableData } from '../table.ts'
import { pluralize, truncate, wrap } from '../text.ts'
import { buildBlock } from './block.ts'
import { renderLegend } from './cells.ts'
import { chooseLayout } from './layout.ts'
import { buildMemberModel } from './member-model.ts'
import type { PropagationModel, TableCursor } from './model.ts'
import { countMaxRows, listNodeRows } from './rows.ts'
import { buildStoreModel } from './store-model.ts'
import { buildValueModel } from './value-model.ts'

/** The part of a table that fits a canvas. The terminal UI and `replay` both draw it. */
export type PropagationView = {
  summary: string
  /** Counts the hidden rows and columns. Empty if everything is visible. */
  overflow: string
  /** Drawn side by side. */
  blocks: TableData[]
  /** The lines below the table: the selected cell and the legend. */
  notes: string[]
}

/** Whether the run replicates observable state. Tasks that plot a number, such as phi or seats sold, don't count. */
export function hasPropagation({ trace: { plan }, propagation }: NetworkView): boolean {
  if (plan.observe === undefined || (plan.chart && plan.chart.kind !== 'members')) return false
  return plan.nodes.length > 1 && propagation.values.length > 0
}

export function buildPropagationModel(network: NetworkView, cursor: TableCursor): PropagationModel {
  const { chart, observe } = network.trace.plan
  if (chart?.kind === 'members') return buildMemberModel(network, cursor)
  return observe && 'keys' in observe ? buildStoreModel(network, cursor) : buildValueModel(network, cursor)
}

/** The summary, the header and the column totals. */
const fixedRows = 3
const minHeightForNotes = 9

export function buildPropagationView(
  network: NetworkView,
  cursor: TableCursor,
  canvas: Canvas,
): PropagationView {
  const { nodes, health } = network.propagation
  const model = buildPropagationModel(network, cursor)
  const hasNotes = canvas.height >= minHeightForNotes
  const selection = renderSelection(model, cursor, canvas)
  const noteRows = hasNotes ? selection.length + renderLegend(model, 'short', canvas).length : 0
  const maxRows = countMaxRows(network)
  const blockHeight = Math.min(maxRows, Math.max(1, canvas.height - fixedRows - noteRows))
  const layout = chooseLayout(model, {
    width: canvas.width,
    labelWidth: Math.max(6, ...nodes.map((node) => `[${node}]${health.has(node) ? ' x ' : ''}`.length)),
    nodeCount: nodes.length,
    hasSelection: cursor.node !== undefined,
    blockCount: Math.ceil(maxRows / blockHeight),
  })

  const rows = listNodeRows(network, cursor.at)
  const { before, visible, after } = sliceAround(
    rows,
    rows.indexOf(cursor.node ?? ''),
    blockHeight * layout.blockCount,
  )
  const perBlock = Math.ceil(visible.length / layout.blockCount)
  const blockCount = Math.ceil(visible.length / perBlock)
  const context = { ...canvas, network, model, layout, cursor }
  const blocks = Array.from({ length: blockCount }, (_, block) =>
    buildBlock(visible.slice(block * perBlock, (block + 1) * perBlock), block === blockCount - 1, context),
  )

  const { up, down, left, right } = canvas.symbols.arrows
  const countNodes = (hidden: typeof rows) => hidden.filter((row) => typeof row === 'string').length
  const firstColumn = layout.columns[0]?.index ?? 0
  const overflow = [
    formatOverflow(
      model.noun,
      [left, firstColumn],
      [right, model.columns.length - firstColumn - layout.columns.length],
    ),
    formatOverflow('node', [up, countNodes(before)], [down, countNodes(after)]),
  ]
  return {
    summary: model.summary,
    overflow: overflow.join('  ').trim(),
    blocks,
    notes: hasNotes ? [...selection, ...renderLegend(model, layout.density, canvas)] : [],
  }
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

/** For example, "↑ 3 ↓ 12 nodes". */
export function formatOverflow(noun: string, ...sides: [arrow: string, count: number][]): string {
  return sides
    .filter(([, count]) => count > 0)
    .map(
      ([arrow, count], index, { length }) =>
        `${arrow} ${index === length - 1 ? pluralize(count, noun) : count}`,
    )
    .join(' ')
}

/** The table in words, for screen readers. */
export function describePropagation(network: NetworkView, cursor: TableCursor): string {
  const model = buildPropagationModel(network, cursor)
  const { summary, noun, columns, focusColumn } = model
  const { node } = cursor
  if (node === undefined) return `${summary}.`
  return `${summary}. ${titles[noun]} ${columns[focusColumn]?.label} at ${node}: ${model.describeCell(node, focusColumn, 'to')}`
}

const titles = { value: 'Value', key: 'Key', member: 'Member' }

/** Always the same height, so that the table doesn't move when the selection does. */
function renderSelection(
  model: PropagationModel,
  { node }: TableCursor,
  { width, paint, symbols }: Canvas,
): string[] {
  const column = model.columns[model.focusColumn]
  if (node === undefined || column === undefined) return []
  const title = paint(
    'title',
    `${titles[model.noun]} ${truncate(column.label, 20, symbols.ellipsis)} at ${node}:`,
  )
  const [first = '', ...rest] = wrap(
    `${title} ${model.describeCell(node, model.focusColumn, symbols.arrows.right)}`,
    width,
  )
  return rest.length === 0 ? ['', first] : [first, truncate(rest.join(' '), width, symbols.ellipsis)]
}
