import { formatDuration, formatMetric } from '../../grading/checks/format.ts'
import type { Canvas } from './render-options.ts'

/**
 * `until` is the right end of the time axis and `total` the top of the other; `caption` says what is counted, and
 * `named` writes a moment: without it, as simulated milliseconds.
 */
type Scale = {
  at: number
  until: number
  total: number
  caption: string
  formatTick?: (moment: number) => string
}

/**
 * The curve of how many (node, value) pairs are known, over time up to `at`: `height` lines, the last two being the
 * axis and its ends. `points` ascend in time.
 */
export function renderCurve(
  points: readonly { at: number; pairs: number }[],
  { width, height, paint, symbols, at, until, total, caption, formatTick = formatDuration }: Canvas & Scale,
): string[] {
  const top = formatMetric(total)
  const columns = width - top.length - 2
  const rows = height - 2
  if (columns < 8 || rows < 1) return []
  const heights = Array.from({ length: columns }, (_, column) => {
    const time = (column / (columns - 1)) * until
    return time > at ? 0 : (pairsAt(points, time) / Math.max(1, total)) * rows * symbols.levels.length
  })
  const lines: string[] = []
  for (let row = rows - 1; row >= 0; row--) {
    const label = row === rows - 1 ? top : ''
    const area = heights
      .map((high) => pickLevelGlyph(high - row * symbols.levels.length, symbols.levels))
      .join('')
    lines.push(`${label.padStart(top.length)} ${symbols.axis.vertical}${paint('accent', area.trimEnd())}`)
  }
  const margin = ' '.repeat(top.length - 1)
  lines.push(`${margin}0 ${symbols.axis.corner}${symbols.axis.horizontal.repeat(columns)}`)
  lines.push(
    paint(
      'quiet',
      `${' '.repeat(top.length + 2)}${scale(formatTick(0), formatTick(Math.round(until)), caption, columns)}`,
    ),
  )
  return lines
}

function pairsAt(points: readonly { at: number; pairs: number }[], time: number): number {
  return points.findLast((point) => point.at <= time)?.pairs ?? 0
}

/** The part of a column that falls into one line: nothing, a share of it, or all of it. */
export function pickLevelGlyph(height: number, levels: readonly string[]): string {
  if (height <= 0) return ' '
  return levels[Math.min(levels.length, Math.max(1, Math.round(height))) - 1] ?? ' '
}

function scale(start: string, end: string, caption: string, width: number): string {
  const room = width - start.length - end.length - 4
  const middle = room < caption.length ? '' : `  ${caption}`
  return start + middle + end.padStart(width - start.length - middle.length)
}
