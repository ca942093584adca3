import { binomialBounds } from './binomial-bounds.ts'

/** `high` is null if there are too few samples to bound the quantile. */
export type QuantileEstimate = { value: number; low: number; high: number | null }

/**
 * The nearest-rank quantile of sorted, nonnegative samples, with an interval at confidence level 1 − `error`. The number
 * of samples below the true quantile is binomial, whatever their distribution (Conover, Practical Nonparametric Statistics).
 */
export function estimateQuantile(
  sorted: readonly number[],
  fraction: number,
  error: number,
): QuantileEstimate {
  const { min, max } = binomialBounds(sorted.length, fraction, error)
  const value = sorted[Math.ceil(fraction * sorted.length) - 1] as number
  return { value, low: sorted[min - 1] ?? 0, high: sorted[max] ?? null }
}
