import stringWidth from 'string-width'
import type { Paint } from './paint.ts'
import { padEnd, padStart, wrap, wrapIndented } from './text.ts'

/** Cells may contain ANSI styles. */
export type MarkdownTable = { head: string[]; rows: string[][]; align: (string | null)[] }

/** Wraps the widest column to fit `width`. If that makes it too narrow, prints "heading: cell" pairs instead. */
export function renderMarkdownTable(
  { head, rows, align }: MarkdownTable,
  width: number,
  paint: Paint,
): string {
  const widths = head.map((heading, column) =>
    Math.max(stringWidth(heading), ...rows.map((row) => stringWidth(row[column] ?? ''))),
  )
  const needed = widths.reduce((sum, columnWidth) => sum + columnWidth + gap.length, 0)
  const widest = widths.indexOf(Math.max(...widths))
  if (needed > width) widths[widest] = (widths[widest] ?? 0) - (needed - width)
  if (needed > width && (widths[widest] ?? 0) < minColumnWidth) return renderAsList(head, rows, width, paint)
  const renderLine = (cells: string[]) =>
    cells
      .map((cell, column) => {
        const pad = align[column] === 'right' ? padStart : padEnd
        return gap + pad(cell, widths[column] ?? 0)
      })
      .join('')
      .trimEnd()
  const renderRow = (row: string[]) =>
    wrap(row[widest] ?? '', widths[widest] ?? 0).map((part, index) =>
      renderLine(row.map((cell, column) => (column === widest ? part : index === 0 ? cell : ''))),
    )
  return [head.map((heading) => paint('strong', heading)), ...rows].flatMap(renderRow).join('\n')
}

function renderAsList(head: string[], rows: string[][], width: number, paint: Paint): string {
  const cells = (row: string[]) =>
    row.map((cell, column) => `${paint('strong', head[column] ?? '')}: ${cell}`)
  return rows.flatMap((row) => wrapIndented(gap, cells(row).join(', '), width)).join('\n')
}

const gap = '  '
const minColumnWidth = 16
