import { type DebriefSpec, format, type Run, sum } from '#checks'
import { computeReachDistribution } from '#theory'
import { formatRate, formatSampledMean, formatSampledRate } from '../../../shared/sampled-rates.ts'
import { measureCoverage } from './checks.ts'
import { planCoverage } from './scenarios.ts'

const fanouts = [2, 3, 5]
const values = 100

export const debrief: DebriefSpec = {
  async measure({ run }) {
    const runs = await Promise.all(fanouts.map((fanout) => run((rng) => planCoverage(rng, values, fanout))))
    const { nodes, fanout, reached } = measureCoverage(runs[0] as Run)
    const complete = reached.filter((count) => count === nodes).length
    const meanCoverage = format.percent(sum(reached) / values / nodes)
    return {
      summary:
        `With K = ${fanout}, a value reached ${meanCoverage} of your nodes on average. ` +
        "That's its coverage. " +
        `${complete} of ${values} values reached every node, which the table shows as P(all). ` +
        'Your results vary by luck, so each has a range in parentheses, ' +
        "which should include the theory's figure about 19 times out of 20.",
      table: {
        columns: ['K', 'messages/value', 'your coverage', 'theory', 'your P(all)', 'theory'].map(
          (heading) => ({ heading }),
        ),
        rows: runs.map(summarize),
      },
      method: `${nodes} nodes, ${values} values, no faults.`,
      limitation:
        'a node that is never picked never gets the value, even on a perfect network. ' +
        'Short of sending to every node, a larger K only makes that less likely.',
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
