import type { Canvas } from '../format/render-options.ts'
import { formatDuration, formatMetric, padEnd, truncate } from '../format/text.ts'
import type { AreaChart, LinePlot, RunChart } from './chart-model.ts'
import { renderLaneChart } from './lane-chart.ts'
import { pickLevelGlyph } from './level-glyph.ts'

const maxRows = 10
const minSideBySideWidth = 56

/** Draws a task's chart up to the time `at`. Returns no lines if the canvas is too small. */
export function renderRunChart(chart: RunChart, at: number, node: string, canvas: Canvas): string[] {
  if (chart.kind === 'lanes') return renderLaneChart(chart, at, node, canvas)
  const series = chart.plot(node).lines.slice(0, canvas.width < minSideBySideWidth ? 1 : 2)
  const width = Math.floor((canvas.width + 2) / series.length) - 2
  const [left = [], right = []] = series.map((one) => renderArea(chart, one, at, { ...canvas, width }))
  return left.map((line, row) => `${padEnd(line, width + 2)}${right[row] ?? ''}`.trimEnd())
}

/** The highest threshold is aligned with the top of a row, so anything drawn above that row exceeds it. */
function renderArea(
  { until, maxValue, thresholds, fault }: AreaChart,
  { label, points }: LinePlot['lines'][number],
  at: number,
  { width, height, paint, symbols }: Canvas,
): string[] {
  const limit = Math.max(...thresholds)
  const labelWidth = formatMetric(limit).length
  const rows = Math.min(maxRows, height - 2)
  const columns = width - labelWidth - 2
  if (rows < 2 || columns < 20) return []
  const rowsToLimit = Math.max(1, Math.min(rows - 1, Math.floor((rows * limit) / maxValue)))
  const valueAt = (time: number) => points.findLast(([from]) => from <= time)?.[1] ?? 0
  const toRows = (value: number) => (value * rowsToLimit) / limit
  const times = Array.from({ length: columns }, (_, column) => (column / (columns - 1)) * until)
  const heights = times.map((time, column) =>
    (times[column - 1] ?? -1) >= at ? 0 : toRows(valueAt(Math.min(time, at))),
  )
  const plot = Array.from({ length: rows }, (_, row) => {
    const threshold = thresholds.findLast((value) => Math.max(1, Math.round(toRows(value))) === row + 1)
    const empty = threshold === undefined ? ' ' : paint('quiet', symbols.dashed)
    const cells = heights.map((barHeight) =>
      barHeight > row
        ? paint(
            row < rowsToLimit ? 'accent' : 'bad',
            pickLevelGlyph((barHeight - row) * symbols.levels.length, symbols.levels),
          )
        : empty,
    )
    const axisLabel = (threshold === undefined ? '' : formatMetric(threshold)).padStart(labelWidth)
    return `${axisLabel} ${symbols.axis.vertical}${cells.join('')}`.trimEnd()
  })
  const end = formatDuration(until)
  const caption = fault ? `${label}; ${symbols.network[fault.kind]} ${fault.label}` : label
  const axis = times.map((time) =>
    fault?.isActive(time) ? symbols.network[fault.kind] : symbols.axis.horizontal,
  )
  const captionWidth = columns - end.length - 1
  return [
    ...plot.reverse(),
    `${'0'.padStart(labelWidth)} ${symbols.axis.corner}${axis.join('')}`,
    paint(
      'quiet',
      `${' '.repeat(labelWidth + 2)}${padEnd(truncate(caption, captionWidth, symbols.ellipsis), captionWidth)} ${end}`,
    ),
  ]
}
