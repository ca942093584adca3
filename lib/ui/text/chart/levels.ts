import { formatNumber } from '../../../grading/checks/format.ts'
import type { Json } from '../../../simulator/protocol/message.ts'
import type { ChartConfig } from '../../../simulator/trace/plan.ts'
import type { NetworkView } from '../network/network.ts'
import { healthAt } from '../propagation/propagation.ts'
import { padEnd } from '../text.ts'
import { renderAreaChart } from './area.ts'
import type { RunChart } from './run-chart.ts'

/** From this width on, two nodes' curves stand side by side. */
const roomForTwo = 56

/** What the selected node answered about the subject over time, and the next node beside it. Undefined if none did. */
export function createLevelsChart(
  { index, propagation }: NetworkView,
  subject: string,
  { field, lines }: ChartConfig & { kind: 'levels' },
): RunChart | undefined {
  const points = index.operations.flatMap(({ node, reply }) => {
    const value = (reply?.body[field] as { [node: string]: Json } | null | undefined)?.[subject]
    return reply !== undefined && typeof value === 'number' ? [{ node, at: reply.at, value }] : []
  })
  if (points.length === 0) return undefined
  const others = propagation.nodes.filter((node) => node !== subject)
  const pairFrom = (node: string) => {
    const place = Math.max(0, Math.min(others.indexOf(node), others.length - 2))
    const pair = others.slice(place, place + 2)
    return pair[1] === node ? pair.reverse() : pair
  }
  const isDown = (node: string, at: number) => healthAt(propagation, node, at) === 'down'
  const valueOn = (node: string, at: number) =>
    isDown(node, at) ? 0 : (points.findLast((point) => point.node === node && point.at <= at)?.value ?? 0)
  return {
    subject,
    keyframes: [0, ...points.map(({ at }) => at), propagation.end],
    summary: (at, node) =>
      `${field} of ${subject}: ${pairFrom(node)
        .map((one) => `${formatNumber(valueOn(one, at))} on ${one}`)
        .join(', ')}`,
    render(at, node, canvas) {
      const shown = pairFrom(node).slice(0, canvas.width < roomForTwo ? 1 : 2)
      const width = Math.floor((canvas.width + 2) / shown.length) - 2
      const { down } = canvas.symbols.network
      const markAt = (time: number) => (isDown(subject, time) ? down : undefined)
      const legend = propagation.health.has(subject) ? `; ${down} ${subject} is down` : ''
      const scale = {
        at,
        until: propagation.end,
        maxValue: 1.25 * Math.max(...lines),
        thresholds: lines,
        markerAt: markAt,
      }
      const [left = [], right = []] = shown.map((one) =>
        renderAreaChart(
          { ...scale, valueAt: (time) => valueOn(one, time), caption: `on ${one}${legend}` },
          { ...canvas, width },
        ),
      )
      return left.map((line, row) => `${padEnd(line, width + 2)}${right[row] ?? ''}`.trimEnd())
    },
  }
}
