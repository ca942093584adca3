import type { Chart } from '../../trace/plan.ts'
import type { Network } from '../network/network.ts'
import { areaPicture } from './area.ts'
import type { RunChart } from './run-chart.ts'

/** How many such answers clients have got by each moment, against the limit. */
export function countChart(
  { facts, cuts, trace }: Network,
  { reply, limit, caption }: Chart & { kind: 'count' },
): RunChart {
  const moments = facts.operations.flatMap(({ answer }) => (answer?.body.type === reply ? [answer.at] : []))
  const valueAt = (at: number) => moments.filter((moment) => moment <= at).length
  const until = trace.end.at
  return {
    stops: [0, ...moments, ...cuts.flatMap(({ from, to }) => [from, Math.min(to, until)]), until],
    summary: (at) => `${valueAt(at)} of ${limit} ${caption}`,
    picture(at, _node, canvas) {
      const { cut } = canvas.symbols.network
      const markAt = (time: number) =>
        cuts.some(({ from, to }) => from <= time && time < to) ? cut : undefined
      const legend = cuts.length === 0 ? caption : `${caption}; ${cut} the network is cut`
      return areaPicture(
        { valueAt, markAt, at, until, top: moments.length, lines: [limit], caption: legend },
        canvas,
      )
    },
  }
}
