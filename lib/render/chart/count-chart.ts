import type { NetworkView } from '../../analysis/propagation/network-view.ts'
import { capitalize } from '../../common/format.ts'
import type { ChartConfig } from '../../simulator/trace/plan.ts'
import { getChartEnd, type RunChart } from './chart-model.ts'

/** Plots the cumulative number of replies of one type against a limit. */
export function createCountChart(
  network: NetworkView,
  { reply: replyType, limit, caption }: ChartConfig & { kind: 'count' },
): RunChart {
  const { index, partitions } = network
  const replyTimes = index.operations.flatMap(({ reply }) =>
    reply?.body.type === replyType ? [reply.at] : [],
  )
  const valueAt = (at: number) => replyTimes.filter((time) => time <= at).length
  const until = getChartEnd(network)
  const isActive = (at: number) =>
    at <= network.propagation.end && partitions.some(({ from, to }) => from <= at && at < to)
  return {
    kind: 'area',
    keyframes: [
      0,
      ...replyTimes,
      ...partitions.flatMap(({ from, to }) => [from, Math.min(to, until)]),
      until,
    ],
    summary: (at) => `${valueAt(at)} of ${limit} ${caption}`,
    plot: () => ({
      kind: 'lines',
      title: `${capitalize(caption)} (limit: ${limit})`,
      maxValue: 1.1 * Math.max(limit, replyTimes.length),
      thresholds: [limit],
      lines: [
        { label: caption, points: replyTimes.toSorted((a, b) => a - b).map((at, count) => [at, count + 1]) },
      ],
    }),
    until,
    maxValue: replyTimes.length,
    thresholds: [limit],
    fault: partitions.length > 0 ? { kind: 'partition', label: 'partitioned', isActive } : undefined,
  }
}
