import { formatMetric } from '../../../grading/checks/format.ts'
import type { ReachCurve } from '../../../theory/reach-curves.ts'
import type { Tone } from '../../format/paint.ts'
import type { Canvas } from '../../format/render-options.ts'
import type { Symbols } from '../../format/symbols.ts'
import { Plotter } from '../network/plotter.ts'

/** The x-axis, where K is the fanout and N is the cluster size. */
export type ReachChartAxis = 'K' | 'K - ln N'

/** Both axes start where P(all) is near 0. They have the same span, so a curve keeps its shape. */
const axisStarts: { [A in ReachChartAxis]: number } = { K: 1, 'K - ln N': -4 }
const span = 13
/** The legend, the axis, its ticks and its label. */
const reservedLines = 4

/** Plots the probability of reaching every node, with a marker at each K and dots in between. */
export function renderReachChart(
  curves: readonly ReachCurve[],
  axis: ReachChartAxis,
  { width, height, paint, symbols }: Canvas,
): string[] {
  const columns = span * Math.max(1, Math.floor((width - 4) / span)) + 1
  const rows = height - reservedLines
  const from = axisStarts[axis]
  const plotter = new Plotter(columns, rows, symbols)
  const put = (x: number, probability: number, glyph: string, tone?: Tone) => {
    const column = Math.round(((x - from) / span) * (columns - 1))
    plotter.write({ x: column, y: Math.round((1 - probability) * (rows - 1)) }, glyph, tone)
  }
  const markers = getMarkers(symbols)
  const series = curves.map(({ nodes, probabilities }, index) => ({
    nodes,
    probabilities,
    marker: markers[index % markers.length] as Marker,
    startX: axis === 'K' ? 1 : 1 - Math.log(nodes),
  }))
  for (const { probabilities, startX } of series) {
    for (const [index, probability] of probabilities.entries()) {
      const next = probabilities[index + 1] ?? probability
      for (let fraction = 0; fraction < 1; fraction += 1 / 16)
        put(startX + index + fraction, probability + fraction * (next - probability), symbols.empty)
    }
  }
  for (const { probabilities, startX, marker } of series)
    for (const [index, probability] of probabilities.entries())
      put(startX + index, probability, marker.glyph, marker.tone)
  const unit = width < 60 ? '' : ' nodes'
  const legend = series.map(
    ({ nodes, marker }) => `${paint(marker.tone, marker.glyph)} ${formatMetric(nodes)}${unit}`,
  )
  return [
    `P(all) by ${axis}: ${legend.join('  ')}`,
    ...plotter.render(paint).map((line, row) => `${row === 0 ? 1 : ' '}${symbols.axis.vertical}${line}`),
    `0${symbols.axis.corner}${symbols.axis.horizontal.repeat(columns)}`,
    `  ${renderTicks(from, columns, width - 2)}`,
    `fanout ${axis}`.padStart(columns / 2 + 8),
  ]
}

type Marker = { glyph: string; tone: Tone }

/** Each series has its own glyph, so the chart works without color. */
function getMarkers({ network }: Symbols): Marker[] {
  return [
    { glyph: network.pending, tone: 'good' },
    { glyph: network.origin, tone: 'star' },
    { glyph: network.present, tone: 'accent' },
  ]
}

/** Labels every integer, or every other one on a narrow chart. */
function renderTicks(from: number, columns: number, available: number): string {
  let line = ''
  for (let step = 0; step <= span; step += columns > 4 * span ? 1 : 2) {
    const text = formatMetric(from + step)
    const column = Math.round((step / span) * (columns - 1))
    if (column + text.length <= available) line = line.padEnd(column) + text
  }
  return line
}
