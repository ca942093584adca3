import { type DebriefSpec, type Run, sum } from '#checks'
import { computeReachDistribution } from '#theory'
import { formatRate, formatSampledMean, formatSampledRate } from '../../shared/sampled-rates.ts'
import { measureCoverage } from './checks.ts'
import { planCoverage } from './scenarios.ts'

const [fanouts, values] = [[2, 3, 5], 100]

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const runs = await Promise.all(fanouts.map((fanout) => run((rng) => planCoverage(rng, values, fanout))))
    return {
      summary: `Only K changes between rows: the same ${values} values go to ${runs[0]?.nodes.length} nodes, with no faults. Coverage is the mean share of nodes that a value reached. P(all) is the share of values that reached every node. Parentheses show 95% confidence intervals, so about 1 in 20 misses the theory by chance.`,
      table: {
        columns: ['K', 'forwards/value', 'your coverage', 'theory', 'your P(all)', 'theory'].map(
          (heading) => ({ heading }),
        ),
        rows: runs.map(summarize),
      },
      limitation:
        'a node that is never picked never gets the value, even on a perfect network. Short of sending to every node, a larger K only makes that less likely.',
    }
  },
}

function summarize(run: Run) {
  const { nodes, fanout, reached } = measureCoverage(run)
  const pmf = computeReachDistribution({ nodes, fanout, excludesSource: true })
  return [
    fanout,
    Math.round(run.forwards({ since: 0 }).length / values),
    formatSampledMean(reached.map((count) => count / nodes)),
    formatRate(sum(pmf.map((p, count) => p * count)) / nodes),
    formatSampledRate(reached.filter((count) => count === nodes).length, values),
    formatRate(pmf[nodes] ?? 0),
  ]
}
