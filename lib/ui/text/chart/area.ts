import { pickLevelGlyph } from '../curve.ts'
import type { Canvas } from '../render-options.ts'
import { formatDuration, formatMetric, padEnd, truncate } from '../text.ts'

/** A number from 0 to `top` over the ms from 0 to `until`, drawn up to `at`. `markAt` is a sign for the time axis. */
type AreaChart = {
  valueAt(at: number): number
  markerAt(at: number): string | undefined
  at: number
  until: number
  maxValue: number
  thresholds: number[]
  caption: string
}

const tallest = 10

/**
 * A filled curve with labelled lines. The highest line is exactly the upper edge of its row, so all that's drawn above
 * that row is over it.
 */
export function renderAreaChart(area: AreaChart, { width, height, paint, symbols }: Canvas): string[] {
  const { valueAt, markerAt, at, until, maxValue, thresholds, caption } = area
  const limit = Math.max(...thresholds)
  const label = formatMetric(limit).length
  const [rows, columns] = [Math.min(tallest, height - 2), width - label - 2]
  if (rows < 2 || columns < 20) return []
  const rowsToLimit = Math.max(1, Math.min(rows - 1, Math.floor((rows * limit) / maxValue)))
  const inRows = (value: number) => (value * rowsToLimit) / limit
  const times = Array.from({ length: columns }, (_, column) => (column / (columns - 1)) * until)
  const heights = times.map((time, column) =>
    (times[column - 1] ?? -1) >= at ? 0 : inRows(valueAt(Math.min(time, at))),
  )
  const plot = Array.from({ length: rows }, (_, row) => {
    const line = thresholds.findLast((one) => Math.max(1, Math.round(inRows(one))) === row + 1)
    const empty = line === undefined ? ' ' : paint('quiet', symbols.network.missing[0])
    const cells = heights.map((high) =>
      high > row
        ? paint(
            row < rowsToLimit ? 'accent' : 'bad',
            pickLevelGlyph((high - row) * symbols.levels.length, symbols.levels),
          )
        : empty,
    )
    return `${(line === undefined ? '' : formatMetric(line)).padStart(label)} ${symbols.axis.vertical}${cells.join('')}`.trimEnd()
  })
  const end = formatDuration(until)
  const room = columns - end.length - 1
  return [
    ...plot.reverse(),
    `${'0'.padStart(label)} ${symbols.axis.corner}${times.map((time) => markerAt(time) ?? symbols.axis.horizontal).join('')}`,
    paint(
      'quiet',
      `${' '.repeat(label + 2)}${padEnd(truncate(caption, room, symbols.ellipsis), room)} ${end}`,
    ),
  ]
}
