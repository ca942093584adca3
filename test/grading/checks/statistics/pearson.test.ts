import { describe, expect, it } from 'vitest'
import { pearsonChiSquare } from '../../../../lib/grading/checks/statistics/chi-square.ts'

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
