import { describe, expect, it } from 'vitest'
import {
  chiSquareCriticalValue,
  chiSquareTail,
  pearsonChiSquare,
} from '../../../lib/theory/statistics/chi-square.ts'
import { gammaTail } from '../../../lib/theory/statistics/gamma-tail.ts'

const relativeError = (actual: number, expected: number) => Math.abs(actual - expected) / Math.abs(expected)

describe('Q(a, x)', () => {
  it('is exp(−x) for a = 1', () => {
    for (const x of [0.01, 0.5, 1, 2, 5, 50, 500])
      expect(relativeError(gammaTail(1, x), Math.exp(-x))).toBeLessThan(1e-12)
  })

  it('equals the Poisson CDF at a − 1 for integer a', () => {
    for (const [a, x] of [
      [3, 1],
      [10, 25],
      [40, 30],
      [40, 90],
    ] as const) {
      let [term, sum] = [Math.exp(-x), 0]
      for (let k = 0; k < a; k++) {
        sum += term
        term *= x / (k + 1)
      }
      expect(relativeError(gammaTail(a, x), sum)).toBeLessThan(2e-10)
    }
  })

  // From mpmath's `gammainc`, with 40 digits.
  it.each([
    [0.5, 600, 6.09956881481e-263],
    [287.5, 575, 1.13486756533e-40],
    [1000, 1010, 3.72321055263e-1],
    [5000, 7500, 5.91586882905e-208],
  ])('is accurate for a large a or a far tail: Q(%d, %d)', (a, x, expected) => {
    expect(relativeError(gammaTail(a, x), expected)).toBeLessThan(1e-9)
  })

  it('is continuous where the series gives way to the continued fraction', () => {
    for (const a of [0.5, 5, 287.5]) {
      const [below, above] = [gammaTail(a, a + 1 - 1e-9), gammaTail(a, a + 1 + 1e-9)]
      expect(below).toBeGreaterThan(above)
      expect(relativeError(below, above)).toBeLessThan(1e-8)
    }
  })

  it('is 1 at 0 and 0 at infinity, and rejects invalid arguments', () => {
    expect(gammaTail(3, 0)).toBe(1)
    expect(gammaTail(3, Number.POSITIVE_INFINITY)).toBe(0)
    for (const [a, x] of [
      [0, 1],
      [-1, 1],
      [1, -1],
      [Number.NaN, 1],
    ] as const) {
      expect(() => gammaTail(a, x)).toThrow(RangeError)
    }
  })
})

// NIST/SEMATECH e-Handbook of Statistical Methods, 1.3.6.7.4, "Critical Values of the Chi-Square Distribution".
const table: [degrees: number, probability: number, x: number][] = [
  [1, 0.05, 3.841],
  [1, 0.001, 10.828],
  [2, 0.01, 9.21],
  [10, 0.1, 15.987],
  [10, 0.001, 29.588],
  [24, 0.025, 39.364],
  [100, 0.001, 149.449],
]

describe('the upper tail of χ²', () => {
  it.each(table)('matches the table for %i degrees of freedom and p = %d', (degrees, probability, x) => {
    expect(relativeError(chiSquareTail(x, degrees), probability)).toBeLessThan(1e-3)
    const criticalValue = chiSquareCriticalValue(degrees, probability)
    expect(Math.abs(criticalValue - x)).toBeLessThan(6e-4)
    expect(relativeError(chiSquareTail(criticalValue, degrees), probability)).toBeLessThan(1e-9)
  })

  it('stays accurate far into the tail', () => {
    // exp(−x ÷ 2), with two degrees of freedom.
    expect(relativeError(chiSquareTail(600, 2), Math.exp(-300))).toBeLessThan(1e-12)
    expect(chiSquareTail(0, 5)).toBe(1)
  })

  it('has no critical value for a probability outside (0, 1)', () => {
    for (const probability of [0, 1, -1, Number.NaN]) {
      expect(() => chiSquareCriticalValue(3, probability)).toThrow(RangeError)
    }
  })
})

describe("Pearson's statistic", () => {
  it("matches the textbook result for Mendel's peas", () => {
    const expected = [9, 3, 3, 1].map((part) => (part / 16) * 556)
    expect(pearsonChiSquare([315, 101, 108, 32], expected)).toBeCloseTo(0.47, 3)
  })

  it('rejects mismatched lengths and an expected count of zero', () => {
    expect(() => pearsonChiSquare([1, 2], [1])).toThrow(RangeError)
    expect(() => pearsonChiSquare([1, 2], [3, 0])).toThrow(RangeError)
  })
})
