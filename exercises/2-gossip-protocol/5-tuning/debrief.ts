import { type DebriefSpec, format, groupBy, maxBy, type Run } from '#checks'
import type { Rng } from '#scenarios'
import { drainMs, limits, measureCost, measureLatency } from './checks.ts'
import { planLoad } from './scenarios.ts'

/** The full load would take too long for four more programs. */
const shortLoad = { from: 100, to: 1600 }

export const debrief: DebriefSpec = {
  scenarios: ['load'],
  async measure({ getGradedRuns, runEarlier, runReference }) {
    const [graded] = getGradedRuns('load')
    const { perOp, requests } = measureCost(graded)
    const slowPlan = (rng: Rng) => planLoad(rng, shortLoad, 3000)
    const [flood, periodic, gossip, hub] = await Promise.all([
      runEarlier('1.1', slowPlan),
      runEarlier('2.3', slowPlan),
      runReference('tuned-gossip', (rng) => planLoad(rng, shortLoad, limits.maxMs)),
      runReference('hub', slowPlan),
    ])
    const toScaledRow = (design: string, run: Run) => toRow(design, run, scaleCost(run, requests))
    return {
      summary: `Your broadcast costs ${format.metric(perOp)} messages per request, with a median latency of ${format.duration(measureLatency(graded).medianMs)}. The other rows ran a shorter load. Our hub is cheap, but sends every value through one node. Our tuned gossip fits the budget without one.`,
      table: {
        columns: [
          { heading: 'design' },
          { heading: 'messages/request' },
          { heading: 'median', unit: 'ms' },
          { heading: 'maximum', unit: 'ms' },
          { heading: 'budget' },
        ],
        rows: [
          toRow('this program', graded, perOp),
          toScaledRow(`${flood.label}, flooding`, flood.run),
          toScaledRow(`${periodic.label}, gossip`, periodic.run),
          toScaledRow('our gossip, 6 peers every 60 ms', gossip),
          toScaledRow('our hub, with batches', hub),
        ],
      },
      limitation: describeBusiestNode(graded),
    }
  },
}

/** Traffic that continues after the load counts as it would in the graded run. Otherwise it would inflate a short load's cost. */
function scaleCost(run: Run, gradedRequests: number): number {
  const { until, operations } = run.plan
  const countSince = (from: number) =>
    run.messages().filter(({ event }) => event.at >= from && event.at < until).length
  const idleMs = Math.min(drainMs, until - shortLoad.to)
  const idleRate = countSince(until - idleMs) / idleMs
  const underLoad = countSince(shortLoad.from) - idleRate * (until - shortLoad.to)
  return underLoad / operations.length + (idleRate * drainMs) / gradedRequests
}

function toRow(design: string, run: Run, perOp: number) {
  const { medianMs, maxMs, isFast } = measureLatency(run)
  const verdict = perOp >= limits.perOp ? 'too costly' : isFast ? 'met' : 'too slow'
  return [design, perOp, ...[medianMs, maxMs].map((ms) => (Number.isFinite(ms) ? ms : null)), verdict]
}

function describeBusiestNode(run: Run): string {
  const busiest = maxBy(run.nodes, (from) => run.messages({ from }).length) as string
  const peers = groupBy(run.messages({ from: busiest }), ({ event }) => event.dest).size
  return `the budget ignores crashes, and how many peers a node must track. Your busiest node talks to ${peers} of the ${run.nodes.length - 1} others. Part 3 deals with both.`
}
