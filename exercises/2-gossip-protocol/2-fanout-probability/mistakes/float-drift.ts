import type { Mistake } from '#checks'
import { exactlyMissed, isBinary, leastExact, textOf } from '../checks/answered-fanouts.ts'

export const floatDrift: Mistake = {
  slug: 'float-drift',
  title: 'A target that is met exactly is missed by rounding',
  cause:
    'Neither 0.936 nor (2/5)^3 is a number that a computer holds exactly. Where the miss is exactly 1 - target_prob, the two often differ in their last digit, and sometimes the wrong way.',
  fix: 'Allow for it: miss <= 1 - target_prob + 1e-9, once a target of 1, which needs all N - 1 others, is answered. Or compare whole numbers: multiply both sides until no fraction is left.',
  /** Targets that need no rounding are met, and of those that need it some are missed. */
  evidence(run) {
    const found = exactlyMissed(run)
    if (found === undefined) return undefined
    const binary = found.exact.filter(isBinary)
    if (binary.length < leastExact || binary.some(found.isMissed)) return undefined
    const { first, missed, exact } = found
    return `Of ${exact.length} targets in this run that are met exactly, ${missed} were taken for missed, and no other; of the ${binary.length} among them that a computer need not round, none. For ${textOf(first)} the answer was ${first.said}. With ${first.right} the miss is exactly 1 − ${first.question.target}.`
  },
}
