import type { Mistake } from '#checks'
import { explainedBy } from '../checks/phi.ts'

export const naturalLogarithm: Mistake = {
  slug: 'natural-logarithm',
  title: 'φ is 2.3 times too large',
  cause: 't / m is minus the natural logarithm of the chance of such a silence. φ uses base 10.',
  fix: 'Divide by Math.LN10 as well.',
  evidence: (run) => explainedBy(run, 't / m is not divided by ln 10', { divisor: 1 }),
}
