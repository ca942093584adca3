import { cite, type Mistake } from '#checks'
import { meetsTargetExactly } from '#theory'
import { describeResult, findFanoutResults, isWrong, minReplies } from '../checks/fanout-results.ts'

export const floatDrift: Mistake = {
  slug: 'float-drift',
  title: 'A target that is met exactly is rejected',
  reasons: ['wrong-fanout'],
  cause:
    "The comparison uses < instead of <=, or lacks a tolerance. Floating point can't represent 0.936 or (2/5)^3 exactly, so rounding can make two equal probabilities differ.",
  fix: 'If the target is 1, use all N - 1 peers. Otherwise, compare with a tolerance: miss <= 1 - target_prob + 1e-9. Exact integer arithmetic also works.',
  *evidence(run) {
    const results = findFanoutResults(run)
    const errors = results.filter(isWrong)
    const isOnlyAtBoundary = errors.every(
      ({ params, actual, expected }) =>
        actual === expected + 1 && meetsTargetExactly(params, expected, params.target),
    )
    if (results.length < minReplies || !isOnlyAtBoundary) return
    for (const error of errors)
      yield cite(
        [error.operation],
        `${describeResult(error)} In ${results.length} replies, the fanout was wrong only where the target is met exactly.`,
      )
  },
}
