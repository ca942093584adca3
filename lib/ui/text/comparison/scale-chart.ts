import type { ScalePoint } from '../../../grading/grade/scale.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrap } from '../../format/text.ts'

export type ScaleSeries = { title: string; points: ScalePoint[] }

const head = ['nodes', ' load', 'first', '  all']
const maxBarWidth = 48

/** One bar per program and cluster size: solid until the first node suspects the crash, shaded until all do. */
export function renderScaleChart(series: ScaleSeries[], { width, paint, symbols }: RenderOptions): string[] {
  const { done, left } = symbols.bar
  const allPoints = series.flatMap(({ points }) => points)
  const longest = Math.max(1, ...allPoints.map(({ firstMs, allMs }) => allMs ?? firstMs ?? 0))
  const barWidth = Math.max(0, Math.min(maxBarWidth, width - head.join(' ').length - 2))
  const length = (ms: number | null) => (ms === null ? barWidth : Math.round((ms / longest) * barWidth))
  const seconds = (ms: number | null) => (ms === null ? 'late' : (ms / 1000).toFixed(1))
  const row = ({ nodes, load, firstMs, allMs }: ScalePoint) => {
    const cells = [String(nodes), load.toFixed(1), seconds(firstMs), seconds(allMs)]
    const bar = paint('accent', done.repeat(length(firstMs))) + left.repeat(length(allMs) - length(firstMs))
    return `${cells.map((cell) => cell.padStart(5)).join(' ')}  ${bar}`
  }
  const legend = `Median seconds from a crash until the first node suspects it (${done}) and until all do (${left}). Load is messages per node per second.`
  const lateNote = allPoints.some(({ allMs }) => allMs === null)
    ? ' "late": most runs ended before that.'
    : ''
  return [
    ...wrap(legend + lateNote, width),
    ...series.flatMap(({ title, points }) => [
      '',
      paint('title', title),
      paint('strong', head.join(' ')),
      ...points.map(row),
    ]),
  ]
}
