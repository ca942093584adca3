import { type DebriefSpec, format, groupBy, maxBy, quantile, type Run, sum } from '#checks'
import { planSeeds, times } from '#scenarios'
import { getMessageBytes, isToOtherNode } from '#trace'
import { judgeLatency, limits, measureCost } from './checks.ts'
import { planSweep, type Settings, sweepTailMs } from './scenarios.ts'

/** The timers' phases move a median by about 5% at 200 ms. Faster rounds vary less, and cost much more to simulate. */
const slowRounds = { intervalMs: 200, seeds: 3 }

const sweep: Settings[] = [slowRounds.intervalMs, 50].flatMap((intervalMs) =>
  [2, 4, 8].map((fanout) => ({ fanout, intervalMs })),
)

/** The time left for the last value to spread, which is usually enough. A longer tail would be mostly idle gossip. */
const estimateTailMs = (settings: Settings | undefined) =>
  settings ? 400 + (12 * settings.intervalMs) / settings.fanout : limits.maxMs

export const debrief: DebriefSpec = {
  scenarios: ['load-partitioned'],
  async measure({ getGradedRuns, run }) {
    const [graded] = getGradedRuns('load-partitioned')
    const results = await Promise.all(
      [undefined, ...sweep].map(async (settings) => {
        const seeds = settings?.intervalMs === slowRounds.intervalMs ? slowRounds.seeds : 1
        const samples = times(seeds, async (index) => {
          const measure = async (tailMs: number) => {
            const plans = planSeeds(seeds, (rng) => planSweep(rng, settings, tailMs))
            return measureRun(await run(plans[index] as (typeof plans)[number]))
          }
          const short = await measure(estimateTailMs(settings))
          return Number.isFinite(short.maxMs) ? short : measure(sweepTailMs)
        })
        return { settings, ...summarize(await Promise.all(samples)) }
      }),
    )
    const rows = results.map(({ settings, perOp, medianMs, maxMs, bytes }, index) => [
      String.fromCharCode(65 + index),
      settings ? `${settings.fanout} / ${settings.intervalMs} ms` : 'defaults',
      perOp,
      // The run gives each value only this long, so a longer latency is unknown.
      ...[medianMs, maxMs].map((ms) => (ms <= sweepTailMs ? ms : `> ${format.duration(sweepTailMs)}`)),
      bytes,
    ])
    const isOverBudget = results.some(
      ({ settings, perOp, medianMs, maxMs }) =>
        !settings && (perOp >= limits.perOp || medianMs >= limits.medianMs || maxMs >= limits.maxMs),
    )
    const gradedCost = format.metric(measureCost(graded).perOp)
    return {
      summary:
        `In grading, with a partition, your defaults (A) cost ${gradedCost} messages per request. ` +
        'Rows D and E send gossip at the same rate, ' +
        'because a round in D goes to four times as many peers, and E runs four times as many rounds.',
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
      ...(isOverBudget && { whyPassStands: 'row A is an extra run, shorter than the graded one' }),
      method: '25 nodes, no faults. Costs are per request, and times are to reach every node.',
      limitation: describeBusiestNode(graded),
    }
  },
}

type Sample = { perOp: number; medianMs: number; maxMs: number; bytes: number }

function measureRun(run: Run): Sample {
  const { medianMs, maxMs } = judgeLatency(run)
  const { perOp, counted, requests } = measureCost(run)
  const bytes = sum(counted.map(getMessageBytes))
  return { perOp, medianMs, maxMs, bytes: bytes / requests }
}

/** Takes the median over the runs, which stays finite if only one of three missed a value. */
function summarize(samples: Sample[]): Sample {
  const findMedian = (key: keyof Sample) =>
    quantile(
      samples.map((sample) => sample[key]),
      0.5,
    ) as number
  return {
    perOp: findMedian('perOp'),
    medianMs: findMedian('medianMs'),
    maxMs: findMedian('maxMs'),
    bytes: findMedian('bytes'),
  }
}

function describeBusiestNode(run: Run): string {
  const listSent = (from: string) => run.messages({ from }).filter(isToOtherNode)
  const busiest = maxBy(run.nodes, (from) => listSent(from).length) as string
  const peers = groupBy(listSent(busiest), ({ event }) => event.dest).size
  const otherNodes = run.nodes.length - 1
  return (
    'the budget ignores bytes, crashes and how many peers a node must track. ' +
    `In grading, your busiest node sent to ${peers} of the ${otherNodes} others.`
  )
}
