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
