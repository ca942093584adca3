import type { Mistake } from '#checks'
import { detectRuleChange } from '../checks/phi.ts'

export const naturalLogarithm: Mistake = {
  slug: 'natural-logarithm',
  title: 'φ is 2.3 times too large',
  cause:
    'The elapsed time divided by the mean gap (t / m) gives −ln P, where P is the probability of a gap at least that long. But φ is defined as −log₁₀ P.',
  fix: 'Divide the result by Math.LN10.',
  ...detectRuleChange('t / m is not divided by ln 10', { divisor: 1 }),
}
