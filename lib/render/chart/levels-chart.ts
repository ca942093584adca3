import type { NetworkView } from '../../analysis/propagation/network-view.ts'
import { healthAt } from '../../analysis/propagation/propagation.ts'
import { formatNumber } from '../../common/format.ts'
import type { Json } from '../../simulator/protocol/message.ts'
import type { ChartConfig } from '../../simulator/trace/plan.ts'
import { getChartEnd, type RunChart } from './chart-model.ts'

/**
 * Plots a level, such as phi, that the selected node and an adjacent one report for `subject`. Returns undefined
 * if no node reported one.
 */
export function createLevelsChart(
  network: NetworkView,
  subject: string,
  { field, lines: thresholds }: ChartConfig & { kind: 'levels' },
): RunChart | undefined {
  const { index, propagation } = network
  const points = index.operations.flatMap(({ node, reply }) => {
    const value = (reply?.body[field] as { [node: string]: Json } | null | undefined)?.[subject]
    return reply !== undefined && typeof value === 'number' ? [{ node, at: reply.at, value }] : []
  })
  if (points.length === 0) return undefined
  const others = propagation.nodes.filter((node) => node !== subject)
  const pickObservers = (node: string) => {
    const start = Math.max(0, Math.min(others.indexOf(node), others.length - 2))
    const pair = others.slice(start, start + 2)
    return pair[1] === node ? pair.reverse() : pair
  }
  const isDown = (node: string, at: number) => healthAt(propagation, node, at) === 'down'
  const valueOn = (node: string, at: number) =>
    isDown(node, at) ? 0 : (points.findLast((point) => point.node === node && point.at <= at)?.value ?? 0)
  const isActive = (at: number) => at <= propagation.end && isDown(subject, at)
  const maxValue = 1.25 * Math.max(...thresholds)
  return {
    kind: 'area',
    subject,
    keyframes: [0, ...points.map(({ at }) => at), propagation.end],
    summary: (at, node) =>
      `${field} of ${subject}: ${pickObservers(node)
        .map((observer) => `${formatNumber(valueOn(observer, at))} on ${observer}`)
        .join(', ')}`,
    plot: (node) => ({
      kind: 'lines',
      title: `${field} of ${subject}`,
      maxValue,
      thresholds,
      lines: pickObservers(node).map((observer) => ({
        label: `on ${observer}`,
        points: [
          ...points.filter((point) => point.node === observer),
          ...(propagation.health.get(observer) ?? []),
        ]
          .sort((a, b) => a.at - b.at)
          .map(({ at }) => [at, valueOn(observer, at)]),
      })),
    }),
    until: getChartEnd(network),
    maxValue,
    thresholds,
    fault: propagation.health.has(subject)
      ? { kind: 'down', label: `${subject} is down`, isActive }
      : undefined,
  }
}
