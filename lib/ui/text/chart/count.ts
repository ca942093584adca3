import type { ChartConfig } from '../../../simulator/trace/plan.ts'
import type { NetworkView } from '../network/network.ts'
import { renderAreaChart } from './area.ts'
import type { RunChart } from './run-chart.ts'

/** How many such answers clients have got by each moment, against the limit. */
export function createCountChart(
  { index, partitions, trace }: NetworkView,
  { reply, limit, caption }: ChartConfig & { kind: 'count' },
): RunChart {
  const moments = index.operations.flatMap(({ reply: answer }) =>
    answer?.body.type === reply ? [answer.at] : [],
  )
  const valueAt = (at: number) => moments.filter((moment) => moment <= at).length
  const until = trace.end.at
  return {
    keyframes: [0, ...moments, ...partitions.flatMap(({ from, to }) => [from, Math.min(to, until)]), until],
    summary: (at) => `${valueAt(at)} of ${limit} ${caption}`,
    render(at, _node, canvas) {
      const { cut } = canvas.symbols.network
      const markAt = (time: number) =>
        partitions.some(({ from, to }) => from <= time && time < to) ? cut : undefined
      const legend = partitions.length === 0 ? caption : `${caption}; ${cut} the network is cut`
      return renderAreaChart(
        {
          valueAt,
          markerAt: markAt,
          at,
          until,
          maxValue: moments.length,
          thresholds: [limit],
          caption: legend,
        },
        canvas,
      )
    },
  }
}
