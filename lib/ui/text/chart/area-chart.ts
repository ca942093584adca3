import type { Canvas } from '../../format/render-options.ts'
import { formatDuration, formatMetric, padEnd, truncate } from '../../format/text.ts'
import { pickLevelGlyph } from './round-curve.ts'

/** A time series over 0 to `until` ms, drawn up to `at`. `markerAt` returns a glyph for the time axis. */
type AreaChart = {
  valueAt(at: number): number
  markerAt(at: number): string | undefined
  at: number
  until: number
  maxValue: number
  thresholds: number[]
  caption: string
}

const maxRows = 10

/** The highest threshold is aligned with the top of a row, so anything drawn above that row exceeds it. */
export function renderAreaChart(area: AreaChart, { width, height, paint, symbols }: Canvas): string[] {
  const { valueAt, markerAt, at, until, maxValue, thresholds, caption } = area
  const limit = Math.max(...thresholds)
  const labelWidth = formatMetric(limit).length
  const [rows, columns] = [Math.min(maxRows, height - 2), width - labelWidth - 2]
  if (rows < 2 || columns < 20) return []
  const rowsToLimit = Math.max(1, Math.min(rows - 1, Math.floor((rows * limit) / maxValue)))
  const toRows = (value: number) => (value * rowsToLimit) / limit
  const times = Array.from({ length: columns }, (_, column) => (column / (columns - 1)) * until)
  const heights = times.map((time, column) =>
    (times[column - 1] ?? -1) >= at ? 0 : toRows(valueAt(Math.min(time, at))),
  )
  const plot = Array.from({ length: rows }, (_, row) => {
    const threshold = thresholds.findLast((value) => Math.max(1, Math.round(toRows(value))) === row + 1)
    const empty = threshold === undefined ? ' ' : paint('quiet', symbols.network.missing[0])
    const cells = heights.map((barHeight) =>
      barHeight > row
        ? paint(
            row < rowsToLimit ? 'accent' : 'bad',
            pickLevelGlyph((barHeight - row) * symbols.levels.length, symbols.levels),
          )
        : empty,
    )
    return `${(threshold === undefined ? '' : formatMetric(threshold)).padStart(labelWidth)} ${symbols.axis.vertical}${cells.join('')}`.trimEnd()
  })
  const end = formatDuration(until)
  const captionWidth = columns - end.length - 1
  return [
    ...plot.reverse(),
    `${'0'.padStart(labelWidth)} ${symbols.axis.corner}${times.map((time) => markerAt(time) ?? symbols.axis.horizontal).join('')}`,
    paint(
      'quiet',
      `${' '.repeat(labelWidth + 2)}${padEnd(truncate(caption, captionWidth, symbols.ellipsis), captionWidth)} ${end}`,
    ),
  ]
}
