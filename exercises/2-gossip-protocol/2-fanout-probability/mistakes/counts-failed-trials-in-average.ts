import { cite, formatNumber, type Mistake, pluralize } from '#checks'
import { countSuccesses, isPlausibleMean, type PooledSimulations } from '../checks/simulations.ts'
import { describePool, findTestablePools, significanceLevel } from '../checks/testable-pools.ts'

export const countsFailedTrialsInAverage: Mistake = {
  slug: 'counts-failed-trials-in-average',
  title: 'Failed trials included in the average',
  reasons: ['unlikely-mean', 'impossible-mean'],
  cause:
    "A trial that doesn't reach every node within the round limit has no completion time, but the average counts it anyway.",
  fix: 'Sum the rounds of the successful trials and divide by the number of successful trials.',
  *evidence(run) {
    const mixedPools = findTestablePools(run).filter(
      ({ successes, trials }) => successes > 0 && successes < trials,
    )
    const implausible = mixedPools.filter(
      ({ params, successes, averageRounds }) =>
        !isPlausibleMean(params, averageRounds, successes, significanceLevel),
    )
    for (const [roundsPerFailure, description] of [
      [(rounds: number) => rounds, 'the round limit'],
      [(rounds: number) => rounds + 1, 'the round limit plus one'],
      [() => 0, 'zero rounds'],
    ] as const) {
      const explains = (pool: PooledSimulations) => {
        const { rounds, trials } = pool.params
        // Subtract what the failed trials would have contributed.
        const sum = pool.queries.reduce((total, query) => {
          const failed = trials - countSuccesses(query)
          return total + Number(query.reply?.avg_rounds_to_all) * trials - failed * roundsPerFailure(rounds)
        }, 0)
        return isPlausibleMean(pool.params, sum / pool.successes, pool.successes, significanceLevel)
      }
      if (!mixedPools.every(explains)) continue
      for (const pool of implausible)
        yield cite(
          [pool.queries[0]?.operation],
          `For ${describePool(pool)}, ${formatNumber(pool.trials - pool.successes)} of ${pluralize(pool.trials, 'trial')} failed. The average of ${pool.averageRounds.toFixed(3)} matches counting each of them as ${description}.`,
        )
    }
  },
}
