import { type DebriefSpec, format, type Run, sum } from '#checks'
import { findQuantile } from '#statistics'
import { computeReachDistribution } from '#theory'
import { formatRate, formatWithInterval } from '../../../shared/sampled-rates.ts'
import { measureCoverage } from './checks.ts'
import { planCoverage } from './scenarios.ts'

const fanouts = [2, 3, 5]
const values = 100

/** The table has two ranges per row. They share a 5% probability that any result falls outside its range. */
const errorPerRange = 0.05 / (2 * fanouts.length)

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
        'Results vary by luck, so the theory gives ranges. ' +
        'With random picks, all six results are in range at least 19 times out of 20.',
      table: {
        columns: ['K', 'messages/value', 'coverage', 'theory', 'P(all)', 'theory'].map((heading) => ({
          heading,
        })),
        rows: runs.map(summarize),
      },
      method: `${nodes} nodes, ${values} values, no faults. Replies aren't counted.`,
      limitation:
        'a node that is never picked never gets the value, even on a perfect network. ' +
        'Short of sending to every node, a larger K only makes that less likely.',
    }
  },
}

function summarize(run: Run) {
  const { nodes, fanout, reached } = measureCoverage(run)
  const pmf = computeReachDistribution({ nodes, fanout, excludesSource: true })
  const pAll = pmf[nodes] ?? 0
  return [
    fanout,
    Math.round(run.forwards({ since: 0 }).length / values),
    formatRate(sum(reached) / values / nodes),
    formatPrediction(pmf),
    formatRate(reached.filter((count) => count === nodes).length / values),
    formatPrediction([1 - pAll, pAll]),
  ]
}

/**
 * The expected rate and its range, given the distribution of one value's count. The range comes from the exact
 * distribution of all the values' total, because misses at a high fanout are too rare for a normal approximation.
 */
function formatPrediction(pmf: number[]): string {
  let totals = [1]
  for (let value = 0; value < values; value++) totals = convolve(totals, pmf)
  const maxTotal = totals.length - 1
  return formatWithInterval(sum(totals.map((p, total) => p * total)) / maxTotal, {
    low: findQuantile(errorPerRange / 2, totals) / maxTotal,
    high: findQuantile(1 - errorPerRange / 2, totals) / maxTotal,
  })
}

/** The distribution of the sum of two independent counts. */
function convolve(first: number[], second: number[]): number[] {
  const result = Array(first.length + second.length - 1).fill(0)
  first.forEach((p, i) => {
    second.forEach((q, j) => {
      result[i + j] += p * q
    })
  })
  return result
}
