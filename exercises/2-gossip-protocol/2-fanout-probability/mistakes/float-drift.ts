import { type Mistake, observed } from '#checks'
import { describeResult, findBoundaryErrors, isWrong } from '../checks/fanout-results.ts'

export const floatDrift: Mistake = {
  slug: 'float-drift',
  title: 'Floating-point error at the boundary',
  reasons: ['wrong-fanout'],
  cause:
    "Floating point can't represent 0.936 or (2/5)^3 exactly. Even when the miss probability is mathematically equal to 1 - target_prob, rounding can make them differ and flip the comparison.",
  fix: 'If the target is 1, use all N - 1 peers. Otherwise, compare with a tolerance: miss <= 1 - target_prob + 1e-9. Exact integer arithmetic also works.',
  *evidence(run) {
    const boundary = findBoundaryErrors(run)
    if (boundary === undefined || boundary.representable.some(isWrong)) return
    const { errors, exact, representable } = boundary
    for (const error of errors)
      yield observed(
        [error.operation],
        `${describeResult(error)} The only errors were on ${errors.length} of the ${exact.length} targets that are met exactly, and the ${representable.length} that need no rounding were correct.`,
      )
  },
}
