import { type DebriefSpec, format, groupBy, maxBy, type Run, sum } from '#checks'
import { envelopeBytes, isToOtherNode } from '#trace'
import { limits, measureCost, measureLatency } from './checks.ts'
import { planSweep, type Settings, sweepLoadMs, sweepTailMs } from './scenarios.ts'

const sweep: Settings[] = [200, 50].flatMap((intervalMs) =>
  [2, 4, 8].map((fanout) => ({ fanout, intervalMs })),
)

export const debrief: DebriefSpec = {
  scenarios: ['load-partitioned'],
  async measure({ getGradedRuns, run }) {
    const [graded] = getGradedRuns('load-partitioned')
    const rows = await Promise.all(
      [undefined, ...sweep].map(async (settings, index) => {
        const swept = await run((rng) => planSweep(rng, settings))
        const { medianMs, maxMs } = measureLatency(swept)
        const { perOp, counted, requests } = measureCost(swept)
        return [
          String.fromCharCode(65 + index),
          settings ? `${settings.fanout} / ${settings.intervalMs} ms` : 'defaults',
          perOp,
          // The run gives each value only this long, so a longer latency is unknown.
          ...[medianMs, maxMs].map((ms) => (ms <= sweepTailMs ? ms : `> ${format.duration(sweepTailMs)}`)),
          sum(counted.map(({ event }) => envelopeBytes(event.src, event.dest, event.body))) / requests,
        ]
      }),
    )
    return {
      summary: `In grading, your defaults cost ${format.metric(measureCost(graded).perOp)} messages per request with a partition. Each row is one run of the same ${format.duration(sweepLoadMs)} load on 25 nodes, without faults. Messages and bytes are per request, and the times are for a value to reach every node.`,
      table: {
        columns: [
          { heading: '' },
          { heading: 'K / every' },
          { heading: 'msgs' },
          { heading: 'median', unit: 'ms' },
          { heading: 'max', unit: 'ms' },
          { heading: 'bytes', unit: 'bytes' },
        ],
        rows,
      },
      plot: { x: { column: 3, limit: limits.medianMs }, y: { column: 2, limit: limits.perOp } },
      limitation: describeBusiestNode(graded),
    }
  },
}

function describeBusiestNode(run: Run): string {
  const listSent = (from: string) => run.messages({ from }).filter(isToOtherNode)
  const busiest = maxBy(run.nodes, (from) => listSent(from).length) as string
  const peers = groupBy(listSent(busiest), ({ event }) => event.dest).size
  return `the budget ignores bytes, crashes and how many peers a node must track. In grading, your busiest node sent to ${peers} of the ${run.nodes.length - 1} others.`
}
