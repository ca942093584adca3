import { gammaTail } from './gamma-tail.ts'

/** P(X ≥ x) for a χ²-distributed X (Abramowitz and Stegun, 26.4.19). */
export function chiSquareTail(x: number, degreesOfFreedom: number): number {
  return x <= 0 ? 1 : gammaTail(degreesOfFreedom / 2, x / 2)
}

/** Pearson's χ² statistic: Σ (observed − expected)² / expected. */
export function pearsonChiSquare(observed: readonly number[], expected: readonly number[]): number {
  if (observed.length !== expected.length) {
    throw new RangeError(`${observed.length} observed cells, ${expected.length} expected`)
  }
  return observed.reduce((sum, count, index) => {
    const mean = expected[index] ?? 0
    if (!(mean > 0)) throw new RangeError(`the expected count of cell ${index} must be positive, got ${mean}`)
    return sum + (count - mean) ** 2 / mean
  }, 0)
}
