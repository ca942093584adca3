import { type Mistake, observed } from '#checks'
import { describeResult, findBoundaryErrors, isWrong } from '../checks/fanout-results.ts'

export const strictTarget: Mistake = {
  slug: 'strict-target',
  title: 'Strict comparison with the target',
  reasons: ['wrong-fanout'],
  cause:
    'The program wrongly rejects a miss probability that exactly equals 1 - target_prob. It either uses < instead of <= or applies a tolerance with the wrong sign.',
  fix: 'Use miss <= 1 - target_prob. With floating point, add a tolerance of about 1e-9 to the right-hand side. Integer arithmetic needs no tolerance.',
  *evidence(run) {
    const boundary = findBoundaryErrors(run)
    if (boundary === undefined || !boundary.representable.every(isWrong)) return
    const { errors, exact, representable } = boundary
    for (const error of errors)
      yield observed(
        [error.operation],
        `${describeResult(error)} The fanout was too large for ${errors.length} of the ${exact.length} targets that are met exactly, including all ${representable.length} that need no rounding.`,
      )
  },
}
