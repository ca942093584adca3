import { cite, type Mistake } from '#checks'
import type { Calculation } from '../checks/fanout-requests.ts'
import { describeResult, findFanoutResults, minMatchRate, minReplies } from '../checks/fanout-results.ts'

export const offByOneK: Mistake = {
  slug: 'off-by-one-k',
  title: 'The fanout is off by one',
  reasons: ['wrong-fanout'],
  cause:
    'The loop stops one step before or after the first fanout that meets the target, often because the counter is incremented after the test.',
  fix: 'Return the smallest fanout K that meets the target. Check by hand that K - 1 falls short.',
  *evidence(run) {
    const results = findFanoutResults(run)
    if (results.length < minReplies) return
    const clamped = results.filter(
      ({ actual, expected, params }) => actual === expected && isAtLimit(expected, params),
    )
    for (const offset of [1, -1]) {
      const matches = results.filter(({ actual, expected }) => actual === expected + offset)
      if (matches.length + clamped.length < minMatchRate * results.length) continue
      for (const match of matches)
        yield cite(
          [match.operation],
          `${describeResult(match)} ${matches.length} of ${results.length} fanouts were too ${offset === 1 ? 'large' : 'small'} by one.`,
        )
    }
  },
}

function isAtLimit(fanout: number, { nodes }: Calculation): boolean {
  return fanout === 1 || fanout === nodes - 1
}
