import { maxBy, sum } from '../../../common/collections.ts'
import { formatNumber } from '../../../common/format.ts'
import type { Canvas } from '../../format/render-options.ts'
import type { TableColumn } from '../../format/table.ts'
import { hardWrap, measureWidth, truncate } from '../../format/text.ts'
import type { EvidenceRow, EvidenceTable } from '../../models/evidence/evidence-table.ts'
import { formatOverflow, type PropagationView, sliceAround } from './table-view.ts'

const gap = 2
const barWidth = 14
const minWidthForBars = 60
/** A marked row wraps, because its end may be the part that's wrong. */
const maxWrappedRows = 4
const maxPrintedRows = 25

/** The part of an evidence table that fits the canvas. */
export function buildEvidenceView(evidence: EvidenceTable, canvas: Canvas): PropagationView {
  const { width, height, paint, symbols } = canvas
  const gauge = evidence.gauge && height > 6 ? renderGauge(evidence.gauge, canvas) : []
  const notes = evidence.note && height > 8 ? [truncate(evidence.note, width, symbols.ellipsis)] : []
  const capacity = Math.max(
    1,
    Number.isFinite(height) ? height - 2 - gauge.length - notes.length : maxPrintedRows,
  )
  const hasBars = evidence.kind === 'traffic' && width >= minWidthForBars
  const toCells = ({ cells: [first = '', ...rest], depth = 0, share = 0, isWrong }: EvidenceRow) => [
    isWrong ? symbols.failed : '',
    depth === 0 ? first : `${' '.repeat(depth - 1)}${symbols.axis.corner}${first}`,
    ...(hasBars ? [paint('accent', symbols.span.repeat(Math.ceil(share * barWidth)).padEnd(barWidth))] : []),
    ...rest,
  ]
  const headings = [{ heading: '' }, ...evidence.columns].toSpliced(
    2,
    0,
    ...(hasBars ? [{ heading: '' }] : []),
  )
  const focus =
    evidence.focusRow === -1 && evidence.kind === 'messages' ? evidence.rows.length : evidence.focusRow
  const candidates = sliceAround(evidence.rows, focus, capacity).visible
  const columns = fitColumns(headings, candidates.map(toCells), width)

  function renderRow(row: EvidenceRow, maxLines: number): string[][] {
    const cells = toCells(row).map((cell, index) => {
      const cellWidth = columns[index]?.width ?? 0
      const lines = maxLines > 1 && row.depth === undefined ? hardWrap(cell, cellWidth) : [cell]
      const last = lines.splice(Math.min(maxLines, capacity) - 1).join(' ')
      return [...lines, ...(last ? [last] : [])].map((line) => truncate(line, cellWidth, symbols.ellipsis))
    })
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
      cells.map((lines) => (row.isWrong ? paint('bad', lines[line] ?? '') : (lines[line] ?? ''))),
    )
  }
  const wrappedRows = sum(
    candidates.filter(({ isWrong }) => isWrong).map((row) => renderRow(row, maxWrappedRows).length - 1),
  )
  const { before, visible, after } = sliceAround(evidence.rows, focus, Math.max(1, capacity - wrappedRows))
  // The other rows wrap into the space that's left, latest first, because those tend to explain the marked one.
  let freeRows = capacity - wrappedRows - visible.length
  const rows: string[][] = []
  for (const row of visible.toReversed()) {
    const lines = renderRow(
      row,
      row.isWrong ? maxWrappedRows : Math.min(maxWrappedRows, 1 + Math.max(0, freeRows)),
    )
    if (!row.isWrong) freeRows -= lines.length - 1
    rows.unshift(...lines)
  }
  const hasNodeRows = evidence.kind === 'traffic' || evidence.kind === 'tree'
  return {
    summary: evidence.caption,
    // The other tables list only the latest events, as their captions say.
    overflow: hasNodeRows
      ? formatOverflow('node', [symbols.arrows.up, before.length], [symbols.arrows.down, after.length])
      : '',
    caption: [],
    table: { columns, rows, gap },
    notes: [...notes, ...gauge],
  }
}

/** Narrows the widest columns until the table fits. */
function fitColumns(headings: TableColumn[], rows: string[][], width: number) {
  const columns = headings.map((column, index) => ({
    ...column,
    width: Math.max(1, column.heading.length, ...rows.map((cells) => measureWidth(cells[index] ?? ''))),
  }))
  for (let excess = sum(columns.map((column) => column.width + gap)) - gap - width; excess > 0; excess--) {
    const widest = maxBy(columns, (column) => column.width)
    if (widest && widest.width > 1) widest.width--
  }
  return columns.map((column) => ({ ...column, heading: column.heading.slice(0, column.width) }))
}

function renderGauge(
  { measured, limit }: NonNullable<EvidenceTable['gauge']>,
  { width, paint, symbols }: Canvas,
): string[] {
  const [actual, allowed] = [`${symbols.failed} measured `, '  limit    ']
  const maxLength = Math.max(0, Math.min(50, width - actual.length - formatNumber(measured).length - 1))
  const renderBar = (value: number) =>
    `${symbols.span.repeat(Math.ceil((maxLength * value) / Math.max(measured, limit, 1)))} ${formatNumber(value)}`
  return [paint('bad', actual + renderBar(measured)), allowed + renderBar(limit)]
}
