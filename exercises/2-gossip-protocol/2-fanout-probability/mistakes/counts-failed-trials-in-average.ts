import { formatNumber, type Mistake, pluralize } from '#checks'
import { deliveredIn, isPlausibleMean, type Pool } from '../checks/gossip-simulated.ts'
import { telling, textOf, unlikely } from '../checks/telling-trials.ts'

export const countsFailedTrialsInAverage: Mistake = {
  slug: 'counts-failed-trials-in-average',
  title: 'The average counts trials that did not deliver',
  cause:
    'A trial that is not done within its rounds never came to a number of rounds to all, and is counted as if it had.',
  fix: 'Add up the rounds of the trials that deliver to all, and divide by how many these are.',
  /** The shares are right; the averages count trials that failed, by the rounds they were given, or as none. */
  evidence(run) {
    const some = telling(run).filter(({ delivered, trials }) => delivered > 0 && delivered < trials)
    const first = some.find(
      ({ question, delivered, average }) => !isPlausibleMean(question, average, delivered, unlikely),
    )
    if (first === undefined) return undefined
    for (const [counted, name] of [
      [(rounds: number) => rounds, 'with all the rounds they were given'],
      [(rounds: number) => rounds + 1, 'with one round more than they were given'],
      [() => 0, 'with no rounds'],
    ] as const) {
      const explains = (pool: Pool) => {
        const { rounds, trials } = pool.question
        // What is left of the sums when those that failed are taken out of them.
        const sum = pool.asked.reduce((total, asked) => {
          const failed = trials - deliveredIn(asked)
          return total + Number(asked.answer?.avg_rounds_to_all) * trials - failed * counted(rounds)
        }, 0)
        return isPlausibleMean(pool.question, sum / pool.delivered, pool.delivered, unlikely)
      }
      if (!some.every(explains)) continue
      const failed = first.trials - first.delivered
      return `For ${textOf(first)}, ${formatNumber(failed)} of all the ${pluralize(first.trials, 'trial')} thrown did not deliver to all. The average of ${first.average.toFixed(3)} is what comes out when these are counted ${name}.`
    }
    return undefined
  },
}
