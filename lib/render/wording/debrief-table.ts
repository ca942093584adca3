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
  const { plotted, notes } = renderPlot(table, plot, style)
  const caption = notes.length > 0 ? wrap(style.paint('quiet', notes.join(' ')), style.width) : []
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
function renderPlot(table: DebriefTable, plot: DebriefPlot, { symbols }: RenderOptions) {
  const x = createScale(table, plot.x, plotColumns)
  const y = createScale(table, plot.y, plotRows)
  const shade = symbols.shades[1] as string
  const cells = Array.from({ length: plotRows }, (_, row) =>
    Array.from({ length: plotColumns }, (_, column) =>
      row < y.limitCells && column < x.limitCells ? shade : ' ',
    ),
  )
  const usedCells = new Set<string>()
  const hidden: string[] = []
  const offScale: string[] = []
  for (const row of table.rows) {
    const label = sanitize(String(row[0])).charAt(0)
    const column = x.locate(row)
    const line = cells[y.locate(row) ?? -1]
    if (column === undefined || line === undefined) {
      offScale.push(label)
      continue
    }
    const cell = `${column} ${y.locate(row)}`
    if (usedCells.has(cell)) hidden.push(label)
    else line[column] = label
    usedCells.add(cell)
  }
  const notes: string[] = []
  if (hidden.length > 0) notes.push(`In the plot, other points cover ${formatList(hidden)}.`)
  if (offScale.length > 0) notes.push(`The plot's scale doesn't reach ${formatList(offScale)}.`)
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
  return { plotted, notes }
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
