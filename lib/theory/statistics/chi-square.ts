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

/** Inverts `chiSquareTail` by bisection. */
export function chiSquareCriticalValue(degreesOfFreedom: number, probability: number): number {
  if (!(probability > 0 && probability < 1)) throw new RangeError(`${probability} is not between 0 and 1`)
  let low = 0
  let high = degreesOfFreedom
  while (chiSquareTail(high, degreesOfFreedom) > probability) high *= 2
  // Stop when the bounds are adjacent floating-point numbers.
  for (let middle = high / 2; middle > low && middle < high; middle = (low + high) / 2) {
    if (chiSquareTail(middle, degreesOfFreedom) > probability) low = middle
    else high = middle
  }
  return high
}
