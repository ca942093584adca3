import { type DebriefSpec, format, type Run, sum } from '#checks'
import { computeReachDistribution } from '#theory'
import { measureCoverage } from './checks.ts'
import { planCoverage } from './scenarios.ts'

export const debrief: DebriefSpec = {
  scenarios: ['many-values'],
  async measure({ getGradedRuns, run }) {
    const graded = summarize(getGradedRuns('many-values')[0])
    const larger = await Promise.all([3, 5].map((fanout) => run((rng) => planCoverage(rng, 50, fanout))))
    return {
      summary: `With K = ${graded.fanout}, your gossip reached ${Math.round(graded.meanReach)} of ${graded.nodes} nodes on average, and all of them in ${format.percent(graded.complete)} of broadcasts. That's expected: forwarding once is cheap, but it isn't reliable.`,
      table: {
        columns: [
          { heading: 'K' },
          { heading: 'values' },
          { heading: 'messages/value' },
          { heading: 'nodes reached' },
          { heading: 'reached all', unit: 'fraction' },
          { heading: 'theory', unit: 'fraction' },
        ],
        rows: [graded, ...larger.map(summarize)].map((row) => [
          row.fanout,
          row.values,
          row.messages,
          row.meanReach,
          row.complete,
          row.expected,
        ]),
      },
      limitation:
        'a node that is never picked never gets the value, even on a perfect network. Short of sending to every node, a larger K only makes that less likely.',
    }
  },
}

function summarize(run: Run) {
  const { nodes, fanout, reached } = measureCoverage(run)
  const values = reached.length
  return {
    nodes,
    fanout,
    values,
    messages: run.forwards().length / values,
    meanReach: sum(reached) / values,
    complete: reached.filter((count) => count === nodes).length / values,
    expected: computeReachDistribution({ nodes, fanout, excludesSource: true })[nodes] ?? 0,
  }
}
