import { formatDuration, formatList, formatMetric } from '../../common/format.ts'
import type { DebriefFindings, DebriefPlot, DebriefTable, PlotAxis } from '../../rules/grader/lesson.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { renderTable } from '../format/simple-table.ts'
import { padEnd, sanitize, wrap } from '../format/text.ts'
import { formatDebriefTable } from './metrics.ts'

const plotRows = 5
const plotColumns = 23
const gap = 3

/** A debrief's table, with its plot beside it if there's room, and otherwise below it. A screen reader gets no plot. */
export function renderDebriefTable({ table, plot }: DebriefFindings, style: RenderOptions): string[] {
  const formatted = formatDebriefTable(table)
  const lines = renderTable(formatted, style.width, style.paint)
  if (plot === undefined || style.symbols.span === '') return lines
  const { plotted, omitted } = renderPlot(table, plot, style)
  const caption =
    omitted.length > 0
      ? wrap(style.paint('quiet', `The plot has no room for ${formatList(omitted)}.`), style.width)
      : []
  const tableWidth = Math.max(
    ...renderTable(formatted, Infinity, (_, text) => text).map(({ length }) => length),
  )
  const plotWidth = Math.max(...plotted.map(({ length }) => length))
  if (tableWidth + gap + plotWidth > style.width)
    return plotWidth > style.width ? lines : [...lines, ...plotted, ...caption]
  const sideBySide = Array.from({ length: Math.max(lines.length, plotted.length) }, (_, row) =>
    (padEnd(lines[row] ?? '', tableWidth + gap) + (plotted[row] ?? '')).trimEnd(),
  )
  return [...sideBySide, ...caption]
}

/** Each limit falls between two cells, so a point is in the shaded area exactly if it's under both limits. */
export function renderPlot(table: DebriefTable, plot: DebriefPlot, { symbols }: RenderOptions) {
  const x = createScale(table, plot.x, plotColumns)
  const y = createScale(table, plot.y, plotRows)
  const shade = symbols.shades[1] as string
  const points = table.rows
    .filter((row) => x.locate(row) !== undefined)
    .sort((a, b) => Number(a[plot.x.column]) - Number(b[plot.x.column]))
    .map((row) => ({ label: getLabel(row), column: x.locate(row) ?? 0, row: y.locate(row) }))
  const cells = Array.from({ length: plotRows }, (_, row) => {
    const inRow = points.filter((point) => point.row === row)
    return [
      ...placePoints(inRow, 0, x.limitCells, row < y.limitCells ? shade : ' '),
      ...placePoints(inRow, x.limitCells, plotColumns, ' '),
    ]
  })
  const omitted = table.rows.map(getLabel).filter((label) => !cells.flat().includes(label))
  // A row is labeled with its upper edge.
  const labels = new Map([
    [plotRows - 1, y.max],
    [y.limitCells - 1, y.limit],
  ])
  const margin = Math.max(y.heading.length, y.max.length, y.limit.length)
  const { vertical, corner, horizontal, cross } = symbols.axis
  const axis = Array.from({ length: plotColumns }, (_, column) =>
    column === x.limitCells ? cross : horizontal,
  )
  const start = `${x.heading} 0`.padStart(margin + 2)
  const ticks = `${start.padEnd(margin + 1 + x.limitCells)} ${x.limit}`
  const fitsMax = ticks.length + 1 + x.max.length <= margin + 2 + plotColumns
  const plotted = [
    `${y.heading.padStart(margin)}  ${shade} is under both limits`,
    ...cells
      .map((line, row) => `${(labels.get(row) ?? '').padStart(margin)} ${vertical}${line.join('')}`)
      .reverse(),
    `${' '.repeat(margin)} ${corner}${axis.join('')}`,
    fitsMax ? ticks + x.max.padStart(margin + 2 + plotColumns - ticks.length) : ticks,
  ]
  return { plotted, omitted }
}

const getLabel = (row: DebriefTable['rows'][number]) => sanitize(String(row[0])).charAt(0)

/** The cells from column `start` up to `end`. Points that would share a cell go side by side, and keep their order. */
function placePoints(points: { label: string; column: number }[], start: number, end: number, fill: string) {
  const inRange = points.filter(({ column }) => column >= start && column < end)
  let cells = ''
  for (const [index, { label, column }] of inRange.entries()) {
    const remaining = inRange.length - index
    cells = cells.padEnd(Math.min(column, end - remaining) - start, fill) + label
  }
  return cells.padEnd(end - start, fill).slice(0, end - start)
}

/** Starts at 0, and gives the range under the limit between a fifth and two thirds of the cells. */
function createScale({ columns, rows }: DebriefTable, { column, limit }: PlotAxis, size: number) {
  const largest = Math.max(
    limit,
    ...rows.map((row) => row[column]).filter((cell) => typeof cell === 'number'),
  )
  const fitting = Math.ceil((size * limit) / largest) - 1
  const limitCells = Math.max(Math.ceil(size / 5), Math.min(fitting, Math.floor((2 * size) / 3)))
  const format = columns[column]?.unit === 'ms' ? formatDuration : formatMetric
  return {
    limitCells,
    heading: sanitize(columns[column]?.heading ?? ''),
    limit: format(limit),
    max: format(Math.round((size * limit) / limitCells)),
    locate(row: DebriefTable['rows'][number]): number | undefined {
      const value = row[column]
      const cell = typeof value === 'number' ? Math.floor((value * limitCells) / limit) : -1
      return cell >= 0 && cell < size ? cell : undefined
    },
  }
}
