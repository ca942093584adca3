// Closed-form approximations, because the exact quantiles need mathjs, which is slow to load.

import { mean, sum } from '../../common/collections.ts'
import type { ConfidenceInterval } from './wilson-interval.ts'

/** The 97.5th percentile of the standard normal distribution. */
const z = 1.959964

/** Student's 95% interval for the mean of independent samples. It needs at least five. */
export function studentInterval(samples: readonly number[]): ConfidenceInterval {
  const margin = studentCriticalValue(samples.length - 1) * standardError(samples)
  return { low: mean(samples) - margin, high: mean(samples) + margin }
}

/** The standard error of the mean. It needs at least two samples. */
export function standardError(samples: readonly number[]): number {
  const center = mean(samples)
  const variance = sum(samples.map((sample) => (sample - center) ** 2)) / (samples.length - 1)
  return Math.sqrt(variance / samples.length)
}

/** Source: Abramowitz and Stegun, formula 26.7.5. */
function studentCriticalValue(degrees: number): number {
  const terms = [
    z,
    (z ** 3 + z) / 4,
    (5 * z ** 5 + 16 * z ** 3 + 3 * z) / 96,
    (3 * z ** 7 + 19 * z ** 5 + 17 * z ** 3 - 15 * z) / 384,
    (79 * z ** 9 + 776 * z ** 7 + 1482 * z ** 5 - 1920 * z ** 3 - 945 * z) / 92_160,
  ]
  return terms.reduce((sum, term, power) => sum + term / degrees ** power, 0)
}

/** The 95% interval for the mean of a Poisson variable, from one observed count, by Byar's approximation. */
export function poissonInterval(count: number): ConfidenceInterval {
  const bound = (n: number, sign: number) => n * (1 - 1 / (9 * n) + (sign * z) / (3 * Math.sqrt(n))) ** 3
  return { low: count === 0 ? 0 : bound(count, -1), high: bound(count + 1, 1) }
}
