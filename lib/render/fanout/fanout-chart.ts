import type { FanoutResults, FanoutRow } from '../../demos/fanout/calculate.ts'
import { pickLevelGlyph } from '../chart/level-glyph.ts'
import type { Canvas } from '../format/render-options.ts'
import { formatProbability, keepUncertain } from './format.ts'

export const fanoutChartTitle = 'P(all nodes reached) by fanout'

const labelWidth = 7
/** The axis, the fanouts, the probabilities and the verdicts. */
const reservedRows = 4

/** One bar per fanout. Bars that meet the target get a check mark, and the first of them is in brackets. */
export function renderFanoutChart(
  { rows: candidates, fanout: answer, isMet, query: { target } }: FanoutResults,
  { width, height, paint, symbols }: Canvas,
): string[] {
  const { axis, levels } = symbols
  // Five labels fit in 80 columns only without the sign of ">99.99%".
  const formatReach = ({ delivery: { reach } }: FanoutRow) =>
    formatProbability(keepUncertain(reach.pAll, reach.pMiss), target).replace('>', '')
  const neededWidth = candidates.length * Math.max(...candidates.map((row) => formatReach(row).length + 1))
  // A precise target makes the labels long, so a narrow chart keeps only the answer and its neighbors.
  const rows = candidates.filter(
    ({ fanout }) => neededWidth < width - labelWidth || Math.abs(fanout - answer) <= 1,
  )
  const slotWidth = Math.max(2, Math.floor((width - labelWidth - 1) / rows.length))
  const plotRows = Math.max(1, height - reservedRows)
  const center = (text: string) => text.padStart((slotWidth + text.length) / 2).padEnd(slotWidth)
  const isEnough = (fanout: number) => isMet && fanout >= answer
  const renderRow = (label: string, edge: string, renderSlot: (row: FanoutRow) => string) =>
    `${label.padStart(labelWidth - 1)} ${edge}${rows.map(renderSlot).join('')}`.trimEnd()
  const yLabels = { [Math.floor(plotRows / 2)]: '50%', 0: '100%' }
  const bars = Array.from({ length: plotRows }, (_, row) =>
    renderRow(yLabels[row] ?? '', axis.vertical, ({ fanout, delivery }) => {
      const fill = delivery.reach.pAll * plotRows - (plotRows - 1 - row)
      const bar = pickLevelGlyph(fill * levels.length, levels).repeat(slotWidth / 2)
      return paint(isEnough(fanout) ? 'good' : 'quiet', center(bar))
    }),
  )
  return [
    ...bars,
    renderRow('0%', axis.corner, () => axis.horizontal.repeat(slotWidth)),
    renderRow('K', ' ', ({ fanout }) =>
      isMet && fanout === answer ? paint('title', center(`[${fanout}]`)) : center(`${fanout}`),
    ),
    renderRow('P(all)', ' ', (row) => center(formatReach(row))),
    renderRow('enough', ' ', ({ fanout }) =>
      isEnough(fanout) ? paint('good', center(symbols.passed)) : paint('bad', center(symbols.failed)),
    ),
  ]
}
