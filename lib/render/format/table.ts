import type { RenderOptions } from './render-options.ts'
import { measureWidth, padEnd, padStart } from './text.ts'

/** Give a column a `width` if its cells change over time, so that the table doesn't shift. */
export type TableColumn = { heading: string; width?: number; align?: 'left' | 'right' }

export type TableData = { columns: TableColumn[]; rows: string[][]; gap?: number }

/** The header and the rows, as lines of equal width. */
export function formatTable(
  { columns, rows, gap = 2 }: TableData,
  { paint }: Pick<RenderOptions, 'paint'>,
): string[] {
  const headings = columns.map(({ heading }) => paint('strong', heading))
  const cellRows = [headings, ...rows]
  const widths = columns.map(
    ({ width }, index) => width ?? Math.max(...cellRows.map((row) => measureWidth(row[index] ?? ''))),
  )

  const formatCells = (cells: string[]) =>
    widths
      .map((width, index) =>
        (columns[index]?.align === 'right' ? padStart : padEnd)(cells[index] ?? '', width),
      )
      .join(' '.repeat(gap))
  return cellRows.map(formatCells)
}
