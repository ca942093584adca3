import { maxBy, sum } from '../../../common/collections.ts'
import { formatNumber } from '../../../common/format.ts'
import type { Canvas } from '../../format/render-options.ts'
import type { TableColumn } from '../../format/table.ts'
import { hardWrap, measureWidth, truncate } from '../../format/text.ts'
import type { EvidenceRow, EvidenceTable } from '../../models/evidence/evidence-table.ts'
import { formatOverflow, type PropagationView, sliceAround } from './table-view.ts'

const gap = 2
const barWidth = 14
const minTextWidth = 18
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
  const hasBars = evidence.rows[0]?.share !== undefined && width >= minWidthForBars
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
  const columns = fitColumns(
    headings,
    candidates.map(toCells),
    candidates.filter(({ tone }) => tone !== 'quiet').map(toCells),
    width,
  )

  function renderRow(row: EvidenceRow, maxLines: number): string[][] {
    const cells = toCells(row).map((cell, index) => {
      const cellWidth = columns[index]?.width ?? 0
      const lines = maxLines > 1 && row.depth === undefined ? hardWrap(cell, cellWidth) : [cell]
      const last = lines.splice(Math.min(maxLines, capacity) - 1).join(' ')
      return [...lines, ...(last ? [last] : [])].map((line) => truncate(line, cellWidth, symbols.ellipsis))
    })
    const tone = row.isWrong ? 'bad' : row.tone
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
      cells.map((lines) => (tone ? paint(tone, lines[line] ?? '') : (lines[line] ?? ''))),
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
  return {
    summary: evidence.caption,
    overflow: evidence.rowNoun
      ? formatOverflow(
          evidence.rowNoun,
          [symbols.arrows.up, before.length],
          [symbols.arrows.down, after.length],
        )
      : '',
    caption: [],
    table: { columns, rows, gap },
    notes: [...notes, ...(gauge.length > 0 && freeRows > 1 ? [''] : []), ...gauge],
  }
}

/** Narrows the widest columns until the table fits. It starts with the space that the `important` rows don't need. */
function fitColumns(headings: TableColumn[], rows: string[][], important: string[][], width: number) {
  const columns = headings.map((column, index) => {
    const measure = (some: string[][]) =>
      Math.max(1, column.heading.length, ...some.map((cells) => measureWidth(cells[index] ?? '')))
    return { ...column, width: measure(rows), neededWidth: Math.max(minTextWidth, measure(important)) }
  })
  for (let excess = sum(columns.map((column) => column.width + gap)) - gap - width; excess > 0; excess--) {
    const roomy = columns.filter((column) => column.width > column.neededWidth)
    const widest = maxBy(roomy.length > 0 ? roomy : columns, (column) => column.width)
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
