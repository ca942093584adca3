import { cite, format, type Mistake, type Run, sum } from '#checks'
import { binomialBounds } from '#statistics'
import { computeReachDistribution, computeSingleSenderMiss, solveInfectAndDie } from '#theory'
import { type Operation, withoutIds } from '#trace'
import {
  findCalculations,
  independentModel,
  isClose,
  isPlausibleMean,
  type Model,
  type Pool,
  poolSimulations,
} from './checks.ts'

/** With fewer replies, wrong formulas can't be told apart. A few may deviate because of rounding errors. */
const formulaMatch = { minReplies: 20, minRate: 0.9 }

/** The significance level for a diagnosis. It's looser than the level for a verdict. */
const significanceLevel = 1e-5

export const mistakes: Mistake[] = [
  {
    slug: 'n-instead-of-n-minus-1',
    title: 'Dividing by N instead of N − 1',
    cause:
      'Your formula divides by N, the number of nodes. A node never selects itself, so it has just N − 1 peers to choose from.',
    fix: 'Divide by nodes - 1: the miss probability is (1 - K/(N - 1))^R.',
    evidence: (run) =>
      matchFormula(
        run,
        '(1 − K/N)^R, with N instead of N − 1',
        ({ nodes, rounds }, k) => (1 - k / nodes) ** rounds,
      ),
  },
  {
    slug: 'cluster-wide-miss-probability',
    title: 'Cluster-wide instead of per-node miss probability',
    cause:
      'The one-sender bound uses the probability of missing one given node. ' +
      'Your program uses the probability of missing at least one node, so its fanout is too large.',
    fix: 'Compare (1 - K/(N - 1))^R directly with 1 - target_prob. Reserve the cluster-wide miss probability for the epidemic model.',
    *evidence(run) {
      const miss = computeSingleSenderMiss
      for (const [term, offset] of Object.entries({ '(N − 1)': 1, N: 0 })) {
        const anyNode = `1 − (1 − miss)^${term}, the probability of missing any node`
        yield* matchFormula(run, anyNode, (params, k) => 1 - (1 - miss(params, k)) ** (params.nodes - offset))
        const unionBound = `${term} × miss, the union bound on missing any node`
        yield* matchFormula(run, unionBound, (params, k) => (params.nodes - offset) * miss(params, k))
      }
    },
  },
  {
    slug: 'simulates-forward-once',
    title: 'The results match nodes that forward only once',
    cause:
      'In your simulation, an informed node may pick peers once instead of in every round. ' +
      'If it then reuses those peers or stops sending, the gossip can die out as it does in task 2.1.',
    fix: 'At the start of each round, list the informed nodes. Have each of them pick new random peers.',
    reasons: ['unlikely-rate', 'impossible-rate'],
    /** The delivery rates match the infect-and-die model instead of infect-forever. */
    *evidence(run) {
      const pools = findRandomPools(run)
      // A simulation that never succeeds could have any bug.
      if (!pools.every(matchesForwardOnce) || pools.every(({ successes }) => successes === 0)) return
      for (const { operation, successes, trials, theory } of pools) {
        if (successes >= binomialBounds(trials, theory.pSuccess, significanceLevel).min) continue
        const trialCount = format.count(trials, 'trial')
        const text =
          `For ${describeRequest(operation)}, ${format.number(successes)} of ${trialCount} reached every node. ` +
          'Every result matched a model where each node forwards only once.'
        yield cite([operation], text)
      }
    },
  },
  {
    slug: 'averages-failed-trials',
    title: 'Failed trials included in the average',
    cause:
      "A trial that doesn't reach every node within the round limit has no completion time, but the average counts it anyway.",
    fix: 'Sum the rounds of the successful trials and divide by the number of successful trials.',
    reasons: ['unlikely-mean', 'impossible-mean', 'mean-above-limit'],
    /** The averages become plausible after subtracting what the failed trials would have contributed. */
    *evidence(run) {
      const pools = findRandomPools(run).filter(
        ({ successes, trials }) => successes > 0 && successes < trials,
      )
      for (const [description, getRoundsPerFailure] of [
        ['the round limit', (limit: number) => limit],
        ['the round limit plus one', (limit: number) => limit + 1],
        ['zero rounds', () => 0],
      ] as const) {
        const isExplained = (pool: Pool) => {
          const { params, results, trials, successes } = pool
          const allRounds = sum(results.map(({ average }) => average * params.trials))
          const average = (allRounds - (trials - successes) * getRoundsPerFailure(params.rounds)) / successes
          return isPlausibleMean({ ...pool, average }, significanceLevel)
        }
        if (!pools.every(isExplained)) continue
        for (const pool of pools.filter((pool) => !isPlausibleMean(pool, significanceLevel))) {
          const failures = format.number(pool.trials - pool.successes)
          const trialCount = format.count(pool.trials, 'trial')
          const text =
            `For ${describeRequest(pool.operation)}, ${failures} of ${trialCount} failed. ` +
            `The average of ${pool.average.toFixed(3)} matches counting each of them as ${description}.`
          yield cite([pool.operation], text)
        }
      }
    },
  },
]

/** Yields evidence if nearly all reported fanouts follow from an incorrect miss probability. */
function* matchFormula(run: Run, description: string, computeMiss: Model['computeMiss']) {
  const results = findCalculations(run, independentModel)
  const matches = results.filter(({ params, actual }) => {
    let fanout = 1
    while (fanout < params.nodes - 1 && computeMiss(params, fanout) > 1 - params.target + 1e-9) fanout++
    return actual.fanout === fanout
  })
  if (results.length < formulaMatch.minReplies || matches.length < formulaMatch.minRate * results.length)
    return
  if (matches.every(({ actual, expected }) => actual.fanout === expected.fanout)) return
  const summary = `${matches.length} of ${results.length} fanouts match ${description}.`
  for (const { operation, params, actual, expected } of matches) {
    const wrongFanout = `For ${describeRequest(operation)}, the node returned ${actual.fanout} instead of ${expected.fanout}.`
    if (actual.fanout !== expected.fanout) yield cite([operation], `${wrongFanout} ${summary}`)
    else if (isClose(actual.miss, computeMiss(params, actual.fanout)) && !isClose(actual.miss, expected.miss))
      yield cite([operation], `${summary} The miss_prob of ${actual.miss} matches it too.`)
  }
}

/** If the fanout covers every peer, all models agree. */
const findRandomPools = (run: Run) =>
  poolSimulations(run).filter(({ params }) => params.fanout < params.nodes - 1)

function matchesForwardOnce({ params: { nodes, fanout, rounds }, trials, successes }: Pool): boolean {
  const stats = solveInfectAndDie({ nodes, fanout, loss: 0, crashed: 0 }, rounds, Number.POSITIVE_INFINITY)
  const { min } = binomialBounds(trials, stats?.[rounds]?.pAll ?? 0, significanceLevel)
  // The upper bound allows for programs that exclude the source or ignore the round limit.
  const pMax = computeReachDistribution({ nodes, fanout, excludesSource: true })[nodes] ?? 0
  return successes >= min && successes <= binomialBounds(trials, pMax, significanceLevel).max
}

/** For example, "calc_fanout with nodes 25, target_prob 0.99 and rounds 5". */
function describeRequest({ request }: Operation): string {
  const { type, ...fields } = withoutIds(request)
  return `${type} with ${format.list(Object.entries(fields).map(([name, value]) => `${name} ${format.value(value)}`))}`
}
