import { type Finding, fail, formatNumber, holds, pluralize, type Run, step } from '#checks'
import { binomialBounds, chernoffBound, sum } from '#statistics'
import { computeReachDistribution } from '#theory'
import type { Json, Operation } from '#trace'
import { createFanoutLookup } from './configured-fanout.ts'
import { dkwBound, ksStatistic } from './ks-statistic.ts'

export type Coverage = {
  nodes: number
  fanout: number
  /** For each broadcast value, the number of nodes whose last read includes it. */
  reached: number[]
  /** The broadcast that reached the fewest nodes. */
  worstBroadcast?: Operation | undefined
}

export function measureCoverage(run: Run): Coverage {
  const { nodes } = run.trace.plan
  const lastReads = new Map<string, Set<Json | undefined>>()
  const broadcasts = new Map<Json | undefined, Operation>()
  let lastBroadcastId = 0
  for (const operation of run.index.operations) {
    const { request, node, reply, sent } = operation
    if (request.type === 'broadcast') {
      broadcasts.set(request.message, operation)
      lastBroadcastId = sent.event.id
    } else if (request.type === 'read' && Array.isArray(reply?.body.messages)) {
      lastReads.set(node, new Set(reply.body.messages))
    }
  }
  const reads = [...lastReads.values()]
  const reached = [...broadcasts.keys()].map((value) => reads.filter((read) => read.has(value)).length)
  return {
    nodes: nodes.length,
    fanout: createFanoutLookup(run)(nodes[0] ?? '', lastBroadcastId),
    reached,
    worstBroadcast: [...broadcasts.values()][reached.indexOf(Math.min(...reached))],
  }
}

/**
 * Compares how many nodes each value reached with the exact distribution. Three tests share `errorRate` equally:
 * the mean (Chernoff bound), the number of values that reach every node (binomial tails) and the CDF (DKW inequality).
 * All three bounds are rigorous, so a correct program fails with probability at most `errorRate`.
 *
 * With 25 nodes, fanout 2 and 2,000 values, a rate of 5·10⁻⁷ lets the mean deviate by 1.15% of the nodes. Echoing to the
 * source costs 2.0%, about 4 standard errors more, so that bug passes about once in 20,000 runs.
 */
export function checkCoverage(
  { nodes, fanout, reached, worstBroadcast }: Coverage,
  errorRate: number,
): Finding {
  const reachPmf = computeReachDistribution({ nodes, fanout, excludesSource: true })
  const n = reached.length
  const ratePerTest = errorRate / 3
  const failWith = (reason: string, message: string, expected: Json, actual: number) =>
    fail({
      reason,
      message: `${message} The odds of such a deviation are below 1 in ${formatNumber(Math.round(1 / ratePerTest))}.`,
      expected,
      actual,
      steps: [
        worstBroadcast &&
          step.event(
            worstBroadcast.sent.event,
            `The worst of ${pluralize(n, 'broadcast')} started at ${worstBroadcast.node} and reached ${Math.min(...reached)} of ${nodes} nodes with fanout ${fanout}.`,
          ),
      ],
    })

  const mean = sum(reached) / n
  // Doubled because the test is two-sided.
  if (2 * chernoffBound(mean, n, reachPmf) < ratePerTest) {
    const expected = sum(reachPmf.map((p, reach) => p * reach))
    const message = `Values reached ${formatPercent(mean / nodes)} of the nodes on average, but theory predicts ${formatPercent(expected / nodes)}.`
    return failWith('wrong-mean-coverage', message, expected, mean)
  }

  const histogram = reachPmf.map((_, reach) => reached.filter((count) => count === reach).length)
  const complete = histogram[nodes] ?? 0
  const pComplete = reachPmf[nodes] ?? 0
  const { min, max } = binomialBounds(n, pComplete, ratePerTest)
  if (complete < min || complete > max) {
    const message = `${pluralize(complete, 'value')} reached every node, but theory predicts ${formatPercent(pComplete)}, or ${min} to ${max}.`
    return failWith('wrong-full-coverage-rate', message, { min, max }, complete)
  }

  const maxGap = dkwBound(n, ratePerTest)
  if (ksStatistic(histogram, reachPmf) <= maxGap) return holds
  const actualCdf = (reach: number) => sum(histogram.slice(0, reach + 1)) / n
  const expectedCdf = (reach: number) => sum(reachPmf.slice(0, reach + 1))
  const gaps = reachPmf.map((_, reach) => Math.abs(actualCdf(reach) - expectedCdf(reach)))
  const worst = gaps.indexOf(Math.max(...gaps))
  const message = `${formatPercent(actualCdf(worst))} of the values reached at most ${worst} nodes, but theory predicts ${formatPercent(expectedCdf(worst))} ± ${formatPercent(maxGap)}.`
  return failWith('wrong-coverage-distribution', message, expectedCdf(worst), actualCdf(worst))
}

function formatPercent(fraction: number): string {
  return `${(100 * fraction).toFixed(2)}%`
}
