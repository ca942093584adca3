import { sum } from '../../common/collections.ts'
import type { Paint } from './paint.ts'
import { wrapSimple } from './simple-line.ts'
import { columnGap, formatTable } from './table.ts'

/**
 * The first column names the rows. Columns are right-aligned by default. Assumes one terminal column per character
 * (see simple-line.ts).
 */
type SimpleTable = { head: string[]; rows: string[][]; align?: readonly ('left' | 'right')[] }

type Column = { heading: string[]; cells: string[]; width: number; align: 'left' | 'right' }

/**
 * If the table is too wide, puts its headings on two lines, and then splits it into tables that repeat the row names.
 * Cells wrap only if a single column doesn't fit beside the names.
 */
export function renderTable(table: SimpleTable, maxWidth: number, paint: Paint): string[] {
  const unbroken = buildColumns(table, (heading) => [heading])
  const parts =
    measureColumns(unbroken) <= maxWidth
      ? [unbroken]
      : splitColumns(buildColumns(table, breakHeading), maxWidth)
  return parts.flatMap((columns, index) => {
    const headings = [-2, -1].flatMap((line) => renderRow(columns, ({ heading }) => heading.at(line)))
    return [
      ...(index === 0 ? [] : ['']),
      ...headings.filter(Boolean).map((line) => paint('strong', line)),
      ...table.rows.flatMap((_, row) => renderRow(columns, ({ cells }) => cells[row])),
    ]
  })
}

/** The smallest width at which `renderTable` keeps the table in one piece. */
export function measureUnsplitWidth(table: SimpleTable): number {
  return measureColumns(buildColumns(table, breakHeading))
}

const measureColumns = (columns: Column[]) => sum(columns.map(({ width }) => width + columnGap.length))

function buildColumns(
  { head, rows, align = [] }: SimpleTable,
  toLines: (heading: string) => string[],
): Column[] {
  return head.map((text, index) => {
    const heading = toLines(text)
    const cells = rows.map((row) => row[index] ?? '')
    const width = Math.max(...[...heading, ...cells].map(({ length }) => length))
    return { heading, cells, width, align: align[index] ?? 'right' }
  })
}

function splitColumns([first, ...others]: Column[], maxWidth: number): Column[][] {
  if (first === undefined) return []
  const narrow = (column: Column, limit: number) => ({
    ...column,
    width: Math.max(1, Math.min(column.width, limit)),
  })
  const room = maxWidth - 2 * columnGap.length
  const widest = Math.max(0, ...others.map(({ width }) => width))
  const names = narrow(first, Math.max(room - widest, Math.floor(room / 2)))
  const parts = [[names]]
  for (const other of others) {
    const column = narrow(other, room - names.width)
    const last = parts.at(-1)
    if (last && measureColumns([...last, column]) <= maxWidth) last.push(column)
    else parts.push([names, column])
  }
  return parts
}

function renderRow(columns: Column[], getCell: (column: Column) => string | undefined): string[] {
  return renderCells(
    columns.map((column) => getCell(column) ?? ''),
    columns,
  )
}

/** One indented row, whose cells wrap within their columns. */
export function renderCells(cells: string[], columns: Pick<Column, 'width' | 'align'>[]): string[] {
  return formatTable([cells], {
    measure: ({ length }) => length,
    wrap: wrapSimple,
    widths: columns.map(({ width }) => width),
    align: columns.map(({ align }) => align),
  }).map((line) => (columnGap + line).trimEnd())
}

/** Breaks at the space or slash that is nearest to the middle. */
function breakHeading(heading: string): string[] {
  const getDistance = (index: number) => Math.abs(index - heading.length / 2)
  const [at] = [...heading.matchAll(/ |(?<=\w\w\w)\/(?=\w\w)/g)]
    .map(({ index }) => index)
    .sort((a, b) => getDistance(a) - getDistance(b))
  return at === undefined ? [heading] : [heading.slice(0, at), heading.slice(at).trimStart()]
}
