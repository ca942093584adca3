import { type Finding, formatAllOf, formatNumber, holds, pluralize, type Run } from '#checks'
import { chernoffBound } from '#statistics'
import { fillBinomialPmf } from '#theory'
import type { Problem, Simulation } from './fanout-requests.ts'
import {
  checkResultsVary,
  checkSimulations,
  computeSuccessProbability,
  countSuccesses,
  failSimulation,
  formatOdds,
  type PooledSimulations,
  poolSimulations,
} from './simulations.ts'

/** Fewer replies give too poor an estimate of the variance. */
const minSampleSize = 20

/**
 * Checks that the program ran the requested number of trials. Running fewer inflates the variance or makes all counts
 * share a divisor, while adding a little noise to the theoretical value gives too little variance.
 * Each test rejects a correct program with probability at most `errorRate`. Skipped if another simulation check fails.
 */
export function checkTrialCount(run: Run, errorRate: number): Finding {
  if (checkSimulations(run, errorRate).kind === 'fails' || checkResultsVary(run).kind === 'fails')
    return holds
  const pools = poolSimulations(run)
  for (const pool of pools) {
    const problem = pool.queries.length < minSampleSize ? undefined : testVariance(pool, errorRate)
    if (problem !== undefined) return failSimulation(pool.queries, problem, hint)
  }
  const divisor = findCommonDivisor(pools, errorRate)
  const queries = pools.filter(hasRandomOutcome).flatMap((pool) => pool.queries)
  if (divisor === undefined) return holds
  return failSimulation(
    queries.slice(0, 1),
    {
      reason: 'common-divisor',
      message: `In ${formatAllOf(queries.length, 'reply', 'replies')} with a random outcome, the number of successful trials is a multiple of ${divisor}. The odds of that are below ${formatOdds(errorRate)}.`,
      actual: divisor,
    },
    hint,
  )
}

/** The distribution of the number of successful trials in one reply. */
function computeSuccessPmf(params: Simulation): Float64Array {
  const table = new Float64Array(params.trials + 1)
  fillBinomialPmf(table, params.trials, computeSuccessProbability(params))
  return table
}

function hasRandomOutcome({ params }: PooledSimulations): boolean {
  const p = computeSuccessProbability(params)
  return p > 0 && p < 1
}

/** A two-sided Chernoff test on the mean squared deviation from the expected count. */
function testVariance({ params, queries }: PooledSimulations, errorRate: number): Problem | undefined {
  const { trials } = params
  const p = computeSuccessProbability(params)
  const expected = trials * p
  const variance = expected * (1 - p)
  const square = (successes: number) => (successes - expected) ** 2
  const mean = queries.reduce((sum, query) => sum + square(countSuccesses(query)), 0) / queries.length
  if (2 * chernoffBound(mean, queries.length, [...computeSuccessPmf(params)], square) >= errorRate)
    return undefined
  const isTooHigh = mean > variance
  const conclusion = isTooHigh
    ? `That suggests only ${pluralize(Math.max(1, Math.round((trials * variance) / mean)), 'trial')} per request.`
    : 'Real trials vary more than that.'
  return {
    reason: isTooHigh ? 'variance-too-high' : 'variance-too-low',
    message: `The number of successful trials deviates from ${formatNumber(expected)} by ${formatNumber(Math.sqrt(mean))} (root mean square), expected about ${formatNumber(Math.sqrt(variance))}. ${conclusion}`,
    expected: variance,
    actual: mean,
  }
}

/** The GCD of the success counts, if having any common divisor is less probable than `errorRate`. */
function findCommonDivisor(pools: readonly PooledSimulations[], errorRate: number): number | undefined {
  const randomPools = pools.filter(hasRandomOutcome)
  const divisor = randomPools.flatMap(({ queries }) => queries.map(countSuccesses)).reduce(gcd, 0)
  if (divisor < 2) return undefined
  const tables = randomPools.map(({ params, queries }) => ({
    table: computeSuccessPmf(params),
    times: queries.length,
  }))
  let probability = 0
  for (let factor = 2; factor <= Math.max(...randomPools.map(({ params }) => params.trials)); factor++)
    probability += tables.reduce(
      (product, { table, times }) => product * probabilityOfMultiple(table, factor) ** times,
      1,
    )
  return probability < errorRate ? divisor : undefined
}

function probabilityOfMultiple(table: Float64Array, factor: number): number {
  return table.reduce((sum, p, x) => (x % factor === 0 ? sum + p : sum), 0)
}

function gcd(a: number, b: number): number {
  return b === 0 ? a : gcd(b, a % b)
}

const hint =
  'Run every trial with fresh random choices. delivery_rate is the fraction of all trials that succeed.'
