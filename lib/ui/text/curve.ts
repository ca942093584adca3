import { formatDuration, formatMetric } from '../../grading/checks/format.ts'
import type { Canvas } from './render-options.ts'

/** `until` and `total` are the maxima of the x-axis and y-axis. Ticks are formatted as durations by default. */
type Scale = {
  at: number
  until: number
  total: number
  caption: string
  formatTick?: (time: number) => string
}

/**
 * Draws a filled step curve up to the time `at`. `points` must be sorted by time. `height` includes two lines for
 * the axis and its labels.
 */
export function renderCurve(
  points: readonly { at: number; pairs: number }[],
  { width, height, paint, symbols, at, until, total, caption, formatTick = formatDuration }: Canvas & Scale,
): string[] {
  const topLabel = formatMetric(total)
  const columns = width - topLabel.length - 2
  const rows = height - 2
  if (columns < 8 || rows < 1) return []
  const heights = Array.from({ length: columns }, (_, column) => {
    const time = (column / (columns - 1)) * until
    return time > at ? 0 : (pairsAt(points, time) / Math.max(1, total)) * rows * symbols.levels.length
  })
  const lines: string[] = []
  for (let row = rows - 1; row >= 0; row--) {
    const label = row === rows - 1 ? topLabel : ''
    const area = heights
      .map((barHeight) => pickLevelGlyph(barHeight - row * symbols.levels.length, symbols.levels))
      .join('')
    lines.push(
      `${label.padStart(topLabel.length)} ${symbols.axis.vertical}${paint('accent', area.trimEnd())}`,
    )
  }
  const margin = ' '.repeat(topLabel.length - 1)
  lines.push(`${margin}0 ${symbols.axis.corner}${symbols.axis.horizontal.repeat(columns)}`)
  lines.push(
    paint(
      'quiet',
      `${' '.repeat(topLabel.length + 2)}${renderAxisLabels(formatTick(0), formatTick(Math.round(until)), caption, columns)}`,
    ),
  )
  return lines
}

function pairsAt(points: readonly { at: number; pairs: number }[], time: number): number {
  return points.findLast((point) => point.at <= time)?.pairs ?? 0
}

/** The block glyph for a cell filled to `height`, where `levels.length` is a full cell. */
export function pickLevelGlyph(height: number, levels: readonly string[]): string {
  if (height <= 0) return ' '
  return levels[Math.min(levels.length, Math.max(1, Math.round(height))) - 1] ?? ' '
}

function renderAxisLabels(start: string, end: string, caption: string, width: number): string {
  const available = width - start.length - end.length - 4
  const middle = available < caption.length ? '' : `  ${caption}`
  return start + middle + end.padStart(width - start.length - middle.length)
}
