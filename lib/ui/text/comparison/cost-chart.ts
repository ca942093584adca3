import type { PerformanceLimits } from '../../../grading/grade/grader.ts'
import type { ProgramCost, ReferenceComparison } from '../../../grading/grade/references.ts'
import { paintPlain } from '../paint.ts'
import type { RenderOptions } from '../render-options.ts'
import { renderTable } from '../simple-table.ts'
import { formatDuration, formatMetric, padEnd, padStart, wrap, wrapIndented } from '../text.ts'

const rows = 11
const maxPlotWidth = 60
const axisWidth = 10
/** The plot is omitted if it would be narrower than this. */
const minPlotWidth = 30

type Point = ProgramCost & { glyph: string }

/** A scatter plot and a table of each program's message cost and latency. */
export function renderCostChart(comparison: ReferenceComparison, { width, paint }: RenderOptions): string[] {
  const { own: submission, others, limits } = comparison
  const points: Point[] = [
    ...(submission === undefined ? [] : [{ ...submission, glyph: '@' }]),
    ...others.map((other) => ({ ...other, glyph: other.name.charAt(0).toUpperCase() })),
  ]
  const columns = Math.min(maxPlotWidth, width - axisWidth - 1)
  return [
    paint('strong', 'Cost and speed'),
    ...wrap(caption, width),
    ...(columns < minPlotWidth ? [] : ['', ...renderPlot(points, columns)]),
    '',
    ...renderCostTable(points),
    '',
    ...(submission === undefined
      ? wrap('Yours is not shown: it did not deliver every value to every node.', width)
      : limits.flatMap((limit) => wrapIndented('  ', describeLimits(submission, limit), width))),
  ]
}

/** The x-axis is messages per operation, on a log scale. The y-axis is median latency. */
function renderPlot(points: Point[], columns: number): string[] {
  const powers = points.map(({ perOp }) => Math.log10(Math.max(perOp, 0.1)))
  const [minPower, maxPower] = [Math.floor(Math.min(...powers)), Math.ceil(Math.max(...powers))]
  const maxLatency = Math.max(...points.map(({ medianMs }) => medianMs))
  const cells = Array.from({ length: rows }, () => new Array<string>(columns).fill(' '))
  for (const { glyph, perOp, medianMs } of points) {
    const span = Math.max(1, maxPower - minPower)
    const column = Math.round(((Math.log10(Math.max(perOp, 0.1)) - minPower) / span) * (columns - 1))
    const row = Math.round((1 - (maxLatency === 0 ? 0 : medianMs / maxLatency)) * (rows - 1))
    const line = cells[row]
    if (line === undefined) continue
    // Shift overlapping points to the right.
    const free = line.findIndex((cell, index) => index >= column && cell === ' ')
    line[free < 0 ? column : free] = glyph
  }
  const label = (row: number) =>
    row % 5 === 0 ? formatDuration(Math.round((maxLatency * (rows - 1 - row)) / (rows - 1))) : ''
  return [
    ...cells.map((line, row) => `${padStart(label(row), axisWidth - 2)} |${line.join('').trimEnd()}`),
    `${' '.repeat(axisWidth - 1)}+${'-'.repeat(columns)}`,
    `${' '.repeat(axisWidth)}${renderTicks(minPower, Math.max(maxPower, minPower + 1), columns)}`,
  ]
}

/** Labels the powers of ten. */
function renderTicks(minPower: number, maxPower: number, columns: number): string {
  let line = ''
  for (let power = minPower; power <= maxPower; power++) {
    const text = String(10 ** power)
    const at = Math.round(((power - minPower) / (maxPower - minPower)) * (columns - 1))
    line = padEnd(line, Math.min(at, columns - text.length)) + text
  }
  return line
}

function renderCostTable(points: Point[]): string[] {
  const head = ['', 'program', 'messages/op', 'median', 'maximum']
  const cells = points.map(({ glyph, name, perOp, medianMs, maxMs }) => [
    glyph,
    name,
    formatMetric(perOp),
    formatDuration(medianMs),
    formatDuration(maxMs),
  ])
  return renderTable({ head, rows: cells, align: ['left', 'left'] }, Number.POSITIVE_INFINITY, paintPlain)
}

function describeLimits(
  submission: ProgramCost,
  { name, perOp, medianMs, maxMs }: PerformanceLimits,
): string {
  const isWithin = submission.perOp < perOp && submission.medianMs < medianMs && submission.maxMs < maxMs
  return `${isWithin ? 'within' : 'outside'} the ${name} limits: under ${perOp} messages/op, ${formatDuration(medianMs)} median, ${formatDuration(maxMs)} maximum`
}

const caption =
  'Every program ran the same short workload. Left is cheaper (messages per operation) and down is faster (median time for a value to reach every node). @ is yours.'
