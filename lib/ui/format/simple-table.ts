import type { Paint } from './paint.ts'
import { wrapIndentedSimple } from './simple-line.ts'

/** Assumes one column per character (see simple-line.ts). Columns are right-aligned by default. */
type SimpleTable = { head: string[]; rows: string[][]; align?: readonly ('left' | 'right')[] }

const gap = '  '

/** Falls back to "heading: cell" pairs if the table is too wide. */
export function renderTable(
  { head, rows, align = [] }: SimpleTable,
  maxWidth: number,
  paint: Paint,
): string[] {
  const widths = head.map((heading, column) =>
    Math.max(heading.length, ...rows.map((row) => (row[column] ?? '').length)),
  )
  if (widths.reduce((sum, width) => sum + width + gap.length, 0) > maxWidth)
    return renderAsList(head, rows, maxWidth)
  const renderRow = (cells: string[]) =>
    cells
      .map((cell, column) => {
        const width = widths[column] ?? 0
        return gap + (align[column] === 'left' ? cell.padEnd(width) : cell.padStart(width))
      })
      .join('')
      .trimEnd()
  return [paint('strong', renderRow(head)), ...rows.map(renderRow)]
}

function renderAsList(head: string[], rows: string[][], maxWidth: number): string[] {
  return rows.flatMap((row) => {
    const cells = row.map((cell, column) => (head[column] === '' ? cell : `${head[column]}: ${cell.trim()}`))
    return wrapIndentedSimple(gap, cells.join(', '), maxWidth)
  })
}
