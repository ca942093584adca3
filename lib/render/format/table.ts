// The caller supplies the text functions, so that quick commands needn't load text.ts (see simple-line.ts).
type TableLayout = {
  measure: (text: string) => number
  /** Without it, a cell that is wider than its column overflows. */
  wrap?: (text: string, width: number) => string[]
  /** By default, a column is as wide as its widest cell. */
  widths?: readonly (number | undefined)[]
  /** By default, a column is left-aligned. */
  align?: readonly (string | null)[]
}

export const columnGap = '  '

/** The width of each column's widest cell. The first row decides the number of columns. */
export function measureCells(rows: string[][], measure: TableLayout['measure']): number[] {
  return (rows[0] ?? []).map((_, column) => Math.max(...rows.map((row) => measure(row[column] ?? ''))))
}

/** Lays out rows of cells as lines of equal width. */
export function formatTable(rows: string[][], { measure, wrap, widths, align }: TableLayout): string[] {
  const columnWidths = measureCells(rows, measure).map((widest, column) => widths?.[column] ?? widest)
  const pad = (text: string, column: number) => {
    const padding = ' '.repeat(Math.max(0, (columnWidths[column] ?? 0) - measure(text)))
    return align?.[column] === 'right' ? padding + text : text + padding
  }
  return rows.flatMap((row) => {
    const cells = columnWidths.map((width, column) => {
      const text = row[column] ?? ''
      return wrap && measure(text) > width ? wrap(text, width) : [text]
    })
    return Array.from({ length: Math.max(...cells.map(({ length }) => length)) }, (_, line) =>
      cells.map((lines, column) => pad(lines[line] ?? '', column)).join(columnGap),
    )
  })
}
