import { describe, expect, it } from 'vitest'
import { checkTrialCount } from '../../../../exercises/2-gossip-protocol/2-fanout-probability/checks/trial-count.ts'
import { createRng } from '../../../../lib/simulator/random.ts'
import { runRequests, simulate } from './calculator.ts'

const errorRate = 2e-8
const requests = Array.from({ length: 40 }, () => simulate(5, 1, 4, 100))
/** The probability of reaching all five nodes in four rounds. */
const p = 0.7697

/** Ignores the requested trial count. With 0 trials, replies with the theoretical rate plus a little noise. */
function runWithTrials(trials: number, seed = 1) {
  const random = createRng(seed, 'spread')
  return runRequests(requests, () => {
    let successes = 0
    for (let trial = 0; trial < trials; trial++) if (random() < p) successes++
    const rate =
      trials === 0 ? (Math.round(100 * p) + Math.round(4 * random() - 2)) / 100 : successes / trials
    return { delivery_rate: rate, avg_rounds_to_all: 3.46 }
  })
}

describe('checkTrialCount', () => {
  it.each([1, 2, 3, 4, 5])('accepts running all trials (seed %i)', (seed) => {
    expect(checkTrialCount(runWithTrials(100, seed), errorRate)).toEqual({ kind: 'holds' })
  })

  it.each([
    [10, { reason: 'variance-too-high', expected: expect.closeTo(4.21 ** 2, 1) }],
    [50, { reason: 'common-divisor', actual: 2 }],
    [0, { reason: 'variance-too-low' }],
  ])('rejects running %i of 100 trials', (trials, failure) => {
    expect(checkTrialCount(runWithTrials(trials), errorRate)).toMatchObject(failure)
  })

  it('passes when there are too few replies', () => {
    const run = runRequests(requests.slice(0, 8), () => ({ delivery_rate: 0.5, avg_rounds_to_all: 3 }))
    expect(checkTrialCount(run, errorRate)).toEqual({ kind: 'holds' })
  })
})
