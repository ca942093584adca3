import { formatDuration } from '../../../common/format.ts'
import type { ComparisonChartData } from '../../../demos/compare/comparison.ts'
import type { RenderOptions } from '../../format/render-options.ts'

const rows = 10
const maxPlotWidth = 60
const minPlotWidth = 30

/**
 * Plots each contender's cumulative count against the limit, using its initial as the glyph. Where lines overlap,
 * the first contender is drawn on top.
 */
export function renderCountChart(
  { caption, limit, until, incrementTimes, partitions }: ComparisonChartData,
  names: readonly string[],
  { width, paint, symbols }: RenderOptions,
): string[] {
  const maxCount = Math.max(limit, ...incrementTimes.map(({ length }) => length))
  const axisWidth = String(maxCount).length + 3
  const columns = Math.min(maxPlotWidth, width - axisWidth - 1)
  if (columns < minPlotWidth) return []
  const rowOf = (count: number) => Math.round((1 - count / maxCount) * (rows - 1))
  const cells = Array.from({ length: rows }, (_, row) =>
    new Array<string>(columns).fill(row === rowOf(limit) ? symbols.dashed : ' '),
  )
  const times = Array.from({ length: columns }, (_, column) => (column / (columns - 1)) * until)
  for (const [contender, increments] of [...incrementTimes.entries()].reverse()) {
    const glyph = names[contender]?.charAt(0).toUpperCase() ?? ''
    let previousRow = rows - 1
    for (const [column, time] of times.entries()) {
      const row = rowOf(increments.filter((at) => at <= time).length)
      // Fill vertical gaps in a steep line.
      for (const line of cells.slice(row, Math.max(row + 1, previousRow))) line[column] = glyph
      previousRow = row
    }
  }
  const labels = new Map([
    [rowOf(0), '0'],
    [rowOf(maxCount), String(maxCount)],
    [rowOf(limit), String(limit)],
  ])
  const margin = ' '.repeat(axisWidth)
  const axis = times.map((time) =>
    partitions.some(({ from, to }) => from <= time && time < to)
      ? symbols.network.partition
      : symbols.axis.horizontal,
  )
  const start = formatDuration(0)
  const end = formatDuration(until)
  const legend = `${caption}${partitions.length === 0 ? '' : `; ${symbols.network.partition} partitioned`}`
  return [
    ...cells.map(
      (line, row) =>
        `${(labels.get(row) ?? '').padStart(axisWidth - 1)} ${symbols.axis.vertical}${line.join('').trimEnd()}`,
    ),
    `${margin}${symbols.axis.corner}${axis.join('')}`,
    paint(
      'quiet',
      `${margin} ${start}  ${legend}${end.padStart(columns - start.length - legend.length - 2)}`,
    ),
  ]
}
