import type { Mistake } from '#checks'
import { detectRuleChange } from '../checks/phi.ts'

export const naturalLogarithm: Mistake = {
  slug: 'natural-logarithm',
  title: 'φ is 2.3 times too large',
  cause: 't / m is the negative natural logarithm of the probability of this silence. φ uses base 10.',
  fix: 'Divide by Math.LN10 as well.',
  evidence: (run) => detectRuleChange(run, 't / m is not divided by ln 10', { divisor: 1 }),
}
