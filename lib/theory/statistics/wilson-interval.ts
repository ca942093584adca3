import { chiSquareCriticalValue } from './chi-square.ts'

export type ConfidenceInterval = { low: number; high: number }

/**
 * The Wilson score interval for k successes in n trials, at confidence level 1 − `error`.
 * Its coverage is approximate, so use it for display and use `binomialBounds` for verdicts.
 */
export function wilsonInterval(k: number, n: number, error: number): ConfidenceInterval {
  if (n <= 0) return { low: 0, high: 1 }
  // The square of a standard normal variable is χ² with one degree of freedom.
  const zSquared = chiSquareCriticalValue(1, error)
  const proportion = k / n
  const center = proportion + zSquared / (2 * n)
  const margin = Math.sqrt(zSquared * ((proportion * (1 - proportion)) / n + zSquared / (4 * n * n)))
  const scale = 1 + zSquared / n
  // Without the special cases, rounding errors could leave the observed proportion outside the interval.
  return { low: k === 0 ? 0 : (center - margin) / scale, high: k === n ? 1 : (center + margin) / scale }
}
