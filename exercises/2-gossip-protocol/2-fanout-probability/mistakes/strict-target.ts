import type { Mistake } from '#checks'
import { exactlyMissed, isBinary, leastExact, textOf } from '../checks/answered-fanouts.ts'

export const strictTarget: Mistake = {
  slug: 'strict-target',
  title: 'A target that is met exactly is not enough',
  cause:
    'The program asks for a miss below 1 - target_prob, and takes one that is equal to it for too large, even where a computer holds both exactly: a < in place of <=, or a tolerance with the wrong sign.',
  fix: 'A miss of 1 - target_prob is small enough: miss <= 1 - target_prob. With decimals, add a tolerance of some 1e-9 to the right side; with whole numbers, none.',
  /** Targets that are met exactly are taken for missed, also where nothing is rounded. */
  evidence(run) {
    const found = exactlyMissed(run)
    if (found === undefined) return undefined
    const binary = found.exact.filter(isBinary)
    if (binary.length < leastExact || !binary.every(found.isMissed)) return undefined
    const one = binary[0] ?? found.first
    return `Of ${found.exact.length} targets in this run that are met exactly, ${found.missed} were taken for missed, among them all ${binary.length} that a computer need not round. For ${textOf(one)} the answer was ${one.said}. With ${one.right} the miss is exactly 1 − ${one.question.target}.`
  },
}
