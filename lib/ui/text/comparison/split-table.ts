import { sum } from '../../../common/collections.ts'
import type { RenderOptions } from '../../format/render-options.ts'

/** The first column names the rows. Assumes one terminal column per character. */
type FigureTable = { head: string[]; rows: string[][] }

type Column = { heading: string[]; cells: string[]; width: number }

const gap = '  '

/** If the table is too wide, puts its headings on two lines, and then splits it into tables that repeat the row names. */
export function renderSplitTable({ head, rows }: FigureTable, { width, paint }: RenderOptions): string[] {
  const buildColumns = (toLines: (heading: string) => string[]) =>
    head.map((text, index): Column => {
      const [heading, cells] = [toLines(text), rows.map((row) => row[index] ?? '')]
      return { heading, cells, width: Math.max(...[...heading, ...cells].map(({ length }) => length)) }
    })
  const fits = (columns: Column[]) => sum(columns.map((column) => column.width + gap.length)) <= width
  const unbroken = buildColumns((heading) => [heading])
  const [names, ...figures] = fits(unbroken) ? unbroken : buildColumns(breakHeading)
  if (names === undefined) return []
  const widest = Math.max(...figures.map((column) => column.width))
  names.width = Math.max(1, Math.min(names.width, width - widest - 2 * gap.length))
  const tables: Column[][] = []
  for (const column of figures) {
    const last = tables.at(-1)
    if (last && fits([...last, column])) last.push(column)
    else tables.push([names, column])
  }
  return tables.flatMap((columns, index) => {
    const renderRow = (getCell: (column: Column) => string | undefined) =>
      columns
        .map((column) => {
          const cell = (getCell(column) ?? '').slice(0, column.width)
          return gap + (column === names ? cell.padEnd(column.width) : cell.padStart(column.width))
        })
        .join('')
        .trimEnd()
    const headings = [-2, -1].map((line) => renderRow(({ heading }) => heading.at(line))).filter(Boolean)
    return [
      ...(index === 0 ? [] : ['']),
      ...headings.map((line) => paint('strong', line)),
      ...rows.map((_, row) => renderRow(({ cells }) => cells[row])),
    ]
  })
}

/** Breaks at the space or slash that is nearest to the middle. */
function breakHeading(heading: string): string[] {
  const getDistance = (index: number) => Math.abs(index - heading.length / 2)
  const [at] = [...heading.matchAll(/ |(?<=\w\w\w)\/(?=\w\w)/g)]
    .map(({ index }) => index)
    .sort((a, b) => getDistance(a) - getDistance(b))
  return at === undefined ? [heading] : [heading.slice(0, at), heading.slice(at).trimStart()]
}
