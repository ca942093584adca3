import { level } from '../curve.ts'
import type { Canvas } from '../pen.ts'
import { clip, duration, figure, padEnd } from '../text.ts'

/** A number from 0 to `top` over the ms from 0 to `until`, drawn up to `at`. `markAt` is a sign for the time axis. */
type Area = {
  valueAt(at: number): number
  markAt(at: number): string | undefined
  at: number
  until: number
  top: number
  lines: number[]
  caption: string
}

const tallest = 10

/**
 * A filled curve with labelled lines. The highest line is exactly the upper edge of its row, so all that's drawn above
 * that row is over it.
 */
export function areaPicture(area: Area, { width, height, paint, symbols }: Canvas): string[] {
  const { valueAt, markAt, at, until, top, lines, caption } = area
  const limit = Math.max(...lines)
  const label = figure(limit).length
  const [rows, columns] = [Math.min(tallest, height - 2), width - label - 2]
  if (rows < 2 || columns < 20) return []
  const rowsToLimit = Math.max(1, Math.min(rows - 1, Math.floor((rows * limit) / top)))
  const inRows = (value: number) => (value * rowsToLimit) / limit
  const times = Array.from({ length: columns }, (_, column) => (column / (columns - 1)) * until)
  const heights = times.map((time, column) =>
    (times[column - 1] ?? -1) >= at ? 0 : inRows(valueAt(Math.min(time, at))),
  )
  const plot = Array.from({ length: rows }, (_, row) => {
    const line = lines.findLast((one) => Math.max(1, Math.round(inRows(one))) === row + 1)
    const empty = line === undefined ? ' ' : paint('quiet', symbols.network.missing[0])
    const cells = heights.map((high) =>
      high > row
        ? paint(
            row < rowsToLimit ? 'accent' : 'bad',
            level((high - row) * symbols.levels.length, symbols.levels),
          )
        : empty,
    )
    return `${(line === undefined ? '' : figure(line)).padStart(label)} ${symbols.axis.upright}${cells.join('')}`.trimEnd()
  })
  const end = duration(until)
  const room = columns - end.length - 1
  return [
    ...plot.reverse(),
    `${'0'.padStart(label)} ${symbols.axis.corner}${times.map((time) => markAt(time) ?? symbols.axis.along).join('')}`,
    paint('quiet', `${' '.repeat(label + 2)}${padEnd(clip(caption, room, symbols.ellipsis), room)} ${end}`),
  ]
}
