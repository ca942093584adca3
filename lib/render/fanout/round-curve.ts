import { formatMetric } from '../../common/format.ts'
import { pickLevelGlyph } from '../chart/level-glyph.ts'
import type { RenderOptions } from '../format/render-options.ts'

const maxWidth = 72
const rows = 6
const caption = 'nodes informed, expected'

/** A filled step curve of `informed[r]`, the informed nodes after round r. */
export function renderRoundCurve(
  informed: readonly number[],
  total: number,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const lastRound = Math.max(1, informed.length - 1)
  const topLabel = formatMetric(total)
  const columns = Math.min(width, maxWidth) - topLabel.length - 2
  if (columns < 8) return []
  const heights = Array.from({ length: columns }, (_, column) => {
    const round = Math.min(informed.length - 1, Math.floor((column / (columns - 1)) * lastRound))
    return ((informed[round] ?? 0) / Math.max(1, total)) * rows * symbols.levels.length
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
  const labels = renderAxisLabels('round 0', `round ${lastRound}`, columns)
  return [
    ...lines,
    `${margin}0 ${symbols.axis.corner}${symbols.axis.horizontal.repeat(columns)}`,
    paint('quiet', `${margin}   ${labels}`),
  ]
}

function renderAxisLabels(start: string, end: string, width: number): string {
  const available = width - start.length - end.length - 4
  const middle = available < caption.length ? '' : `  ${caption}`
  return start + middle + end.padStart(width - start.length - middle.length)
}
