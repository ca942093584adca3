import { padEnd, padStart, pluralize } from '../text.ts'
import {
  createArrivalColumns,
  createNodeColumn,
  createTimeColumn,
  createValueColumn,
  type PropagationColumn,
} from './columns.ts'
import { hasDroppedValue, type Propagation, type PropagationCanvas, valuesAt } from './propagation.ts'

/**
 * One row per node, split into side-by-side blocks if needed. Shows only the latest values if there are too many.
 * Returns undefined if the table still doesn't fit.
 */
export function renderPropagationTable(
  propagation: Propagation,
  at: number,
  canvas: PropagationCanvas,
): string[] | undefined {
  const table =
    propagation.values.length === 1
      ? renderSingleValue(propagation, at, canvas)
      : renderMultipleValues(propagation, at, canvas)
  if (table === undefined || table.length + 1 > canvas.height) return table
  return [...table, canvas.paint('quiet', formatLegend(propagation, canvas))]
}

function renderSingleValue(
  propagation: Propagation,
  at: number,
  canvas: PropagationCanvas,
): string[] | undefined {
  const [value] = propagation.values
  if (value === undefined) return undefined
  const columns = [createNodeColumn(propagation, at), ...createArrivalColumns(value, at, canvas)]
  const timeWidth = Math.min(canvas.width - widthOf(columns) - 2, maxTimeWidth)
  const timeFits = propagation.nodes.length + 1 <= canvas.height && timeWidth >= minTimeWidth
  if (!timeFits || canvas.symbols.span === '') return renderBlocks(propagation, columns, canvas)
  return renderBlocks(
    propagation,
    [...columns, createTimeColumn(propagation, value, at, timeWidth, canvas)],
    canvas,
  )
}

function renderMultipleValues(
  propagation: Propagation,
  at: number,
  canvas: PropagationCanvas,
): string[] | undefined {
  const node = createNodeColumn(propagation, at)
  const columns = propagation.values.map((value) => createValueColumn(value, at, canvas))
  const fullTable = renderBlocks(propagation, [node, ...columns], canvas)
  if (fullTable !== undefined) return fullTable
  const shorter = { ...canvas, height: canvas.height - 1 }
  const writtenCount = Math.min(columns.length, valuesAt(propagation, at).length)
  for (let shown = columns.length - 1; shown > 0; shown--) {
    const first = Math.max(0, writtenCount - shown)
    const table = renderBlocks(propagation, [node, ...columns.slice(first, first + shown)], shorter)
    if (table === undefined) continue
    // A heat map is more useful than several blocks that hide most of the values.
    if (propagation.nodes.length >= shorter.height && shown < columns.length / 2) return undefined
    const later = columns.length - first - shown
    return [...table, canvas.paint('quiet', describeHidden(first, later, canvas.symbols.ellipsis))]
  }
  return undefined
}

function renderBlocks(
  { nodes }: Propagation,
  columns: PropagationColumn[],
  { width, height, paint }: PropagationCanvas,
): string[] | undefined {
  if (height < 2) return undefined
  const blockCount = Math.ceil(nodes.length / (height - 1))
  if (blockCount * (widthOf(columns) + gap) - gap > width) return undefined
  const perBlock = Math.ceil(nodes.length / blockCount)
  const heading = columns.map((column) => align(column, column.heading)).join(' ')
  const lines = [paint('quiet', Array(blockCount).fill(heading).join(' '.repeat(gap)).trimEnd())]
  for (let row = 0; row < perBlock; row++) {
    const cells = nodes
      .filter((_, index) => index % perBlock === row)
      .map((node) => renderRow(node, columns, paint))
    lines.push(cells.join(' '.repeat(gap)).trimEnd())
  }
  return lines
}

function renderRow(node: string, columns: PropagationColumn[], paint: PropagationCanvas['paint']): string {
  return columns
    .map((column) => {
      const { text, tone } = column.cell(node)
      return align(column, tone === undefined ? text : paint(tone, text))
    })
    .join(' ')
}

function align({ align, width }: PropagationColumn, text: string): string {
  return align === 'left' ? padEnd(text, width) : padStart(text, width)
}

function widthOf(columns: PropagationColumn[]): number {
  return columns.reduce((sum, { width }) => sum + width + 1, -1)
}

const gap = 3
const minTimeWidth = 16
const maxTimeWidth = 60

function formatLegend({ values, nodes }: Propagation, { symbols }: PropagationCanvas): string {
  const entries = [`${symbols.fresh} just learned`, `${symbols.empty} not known`]
  const hasDrops = values.some((value) =>
    nodes.some((node) => hasDroppedValue(value, node, Number.MAX_VALUE)),
  )
  if (hasDrops) entries.push(`${symbols.failed} forgotten`)
  entries.unshift(values.length > 1 ? 'ms after its broadcast' : 'time after its broadcast')
  return entries.join('   ')
}

function describeHidden(earlier: number, later: number, ellipsis: string): string {
  if (later === 0) return `${ellipsis} ${pluralize(earlier, 'earlier value')}`
  if (earlier === 0) return `${ellipsis} ${pluralize(later, 'later value')}`
  return `${ellipsis} ${earlier} earlier and ${pluralize(later, 'later value')}`
}
