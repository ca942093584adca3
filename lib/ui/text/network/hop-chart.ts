import type { Canvas } from '../../format/render-options.ts'
import { padEnd } from '../../format/text.ts'
import type { PropagatedValue } from '../../models/cluster/propagation.ts'
import { countArrivalsByHop } from '../../models/cluster/route.ts'

const maxBarWidth = 8
const chartWidth = 'hops '.length + maxBarWidth + ' 25'.length

/** A bar chart of the nodes that the value has reached in each number of hops. Empty if it doesn't fit. */
export function renderHopChart(
  value: PropagatedValue,
  at: number,
  { width, height, paint, symbols }: Canvas,
): string[] {
  const counts = countArrivalsByHop(value, at)
  if (counts.length < 3 || counts.length >= height || width < chartWidth) return []
  const scale = Math.min(1, maxBarWidth / Math.max(...countArrivalsByHop(value, Infinity)))
  const rows = counts.map((count, hops) => {
    const bar = (symbols.levels[5] ?? '').repeat(Math.ceil(count * scale))
    return `${paint('quiet', String(hops).padStart(4))} ${count > 0 ? `${paint('accent', bar)} ${count}` : ''}`
  })
  // The padding keeps a centered picture still while the bars grow.
  return [padEnd(paint('quiet', 'hops nodes'), chartWidth), ...rows]
}
