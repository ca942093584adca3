import { type DebriefSpec, format, groupBy, maxBy, type Run } from '#checks'
import { limits, measureCost, measureLatency } from './checks.ts'
import { planSweep, type Settings, sweepLoadMs, sweepTailMs } from './scenarios.ts'

const sweep: Settings[] = [200, 50].flatMap((intervalMs) =>
  [2, 4, 8].map((fanout) => ({ fanout, intervalMs })),
)

export const debrief: DebriefSpec = {
  scenarios: ['load', 'load-partitioned'],
  async measure({ getGradedRuns, run }) {
    const [[graded], [partitioned]] = [getGradedRuns('load'), getGradedRuns('load-partitioned')]
    const [cost, partitionedCost] = [graded, partitioned].map((load) =>
      format.metric(measureCost(load).perOp),
    )
    const results = await Promise.all(
      [undefined, ...sweep].map(async (settings, index) => {
        const swept = await run((rng) => planSweep(rng, settings))
        const { medianMs, maxMs, isFast } = measureLatency(swept)
        const [label, { perOp }] = [String.fromCharCode(65 + index), measureCost(swept)]
        const row = [
          label,
          settings ? `${settings.fanout} / ${settings.intervalMs} ms` : 'defaults',
          perOp,
          // The run gives each value only this long, so a longer latency is unknown.
          ...[medianMs, maxMs].map((ms) => (ms <= sweepTailMs ? ms : `> ${format.duration(sweepTailMs)}`)),
        ]
        return { label, perOp, isFast, row }
      }),
    )
    const cheapest = maxBy(
      results.filter(({ isFast }) => isFast),
      ({ perOp }) => -perOp,
    )
    const best = cheapest
      ? ` Of the rows that met both latency limits, none cost less than ${cheapest.label}.`
      : ''
    return {
      summary: `In grading, your defaults cost ${cost} messages per request, or ${partitionedCost} with a partition. Below, each setting ran the same ${format.duration(sweepLoadMs)} load once, without faults.${best}`,
      table: {
        columns: [
          { heading: '' },
          { heading: 'K / interval' },
          { heading: 'cost' },
          { heading: 'median', unit: 'ms' },
          { heading: 'max', unit: 'ms' },
        ],
        rows: results.map(({ row }) => row),
      },
      plot: { x: { column: 3, limit: limits.medianMs }, y: { column: 2, limit: limits.perOp } },
      limitation: describeBusiestNode(graded),
    }
  },
}

function describeBusiestNode(run: Run): string {
  const busiest = maxBy(run.nodes, (from) => run.messages({ from }).length) as string
  const peers = groupBy(run.messages({ from: busiest }), ({ event }) => event.dest).size
  return `the budget ignores crashes, and how many peers a node must track. Your busiest node talks to ${peers} of the ${run.nodes.length - 1} others. Part 3 deals with both.`
}
