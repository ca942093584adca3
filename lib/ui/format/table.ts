import type { RenderOptions } from './render-options.ts'
import { measureWidth, padEnd, padStart, truncate } from './text.ts'

/** Give a column a `width` if its cells change over time, so that the table doesn't shift. */
export type TableColumn = { heading: string; width?: number; align?: 'left' | 'right' }

/** Cells, which may be colored, or a labeled line across the table. */
export type TableRow = string[] | { divider: string }

export type TableData = { columns: TableColumn[]; rows: TableRow[]; gap?: number }

/** The header and the rows, as lines of equal width. */
export function formatTable(
  { columns, rows, gap = 2 }: TableData,
  { paint, symbols }: Pick<RenderOptions, 'paint' | 'symbols'>,
): string[] {
  const headings = columns.map(({ heading }) => paint('strong', heading))
  const cellRows = [headings, ...rows.filter((row) => Array.isArray(row))]
  const widths = columns.map(
    ({ width }, index) => width ?? Math.max(...cellRows.map((row) => measureWidth(row[index] ?? ''))),
  )
  const totalWidth = widths.reduce((sum, width) => sum + width + gap, -gap)

  const formatCells = (cells: string[]) =>
    widths
      .map((width, index) =>
        (columns[index]?.align === 'right' ? padStart : padEnd)(cells[index] ?? '', width),
      )
      .join(' '.repeat(gap))
  const formatDivider = (label: string) => {
    const [dash] = symbols.network.missing
    const text = truncate(` ${label} `, totalWidth - 2, symbols.ellipsis)
    const left = dash.repeat((totalWidth - text.length) / 2)
    return paint('warn', (left + text).padEnd(totalWidth, dash))
  }
  return [headings, ...rows].map((row) =>
    Array.isArray(row) ? formatCells(row) : formatDivider(row.divider),
  )
}
