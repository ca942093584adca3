import { describe, expect, it } from 'vitest'
import { binomialBounds } from '../../../lib/theory/statistics/binomial-bounds.ts'
import { binomialAtLeast, binomialAtMost } from '../../support/binomial-tails.ts'

describe('binomialBounds', () => {
  it('returns the tightest bounds within the error probability', () => {
    for (const [n, p, error] of [
      [2000, 0.0298, 1e-6],
      [50, 0.5, 0.01],
      [400, 0.99, 1e-4],
      [1000, 0.3, 1e-12],
    ] as const) {
      const { min, max } = binomialBounds(n, p, error)
      expect(binomialAtMost(min - 1, n, p)).toBeLessThanOrEqual(error / 2)
      expect(binomialAtMost(min, n, p)).toBeGreaterThan(error / 2)
      expect(binomialAtLeast(max + 1, n, p)).toBeLessThanOrEqual(error / 2)
      expect(binomialAtLeast(max, n, p)).toBeGreaterThan(error / 2)
    }
  })

  it('allows every count when there are few trials', () => {
    expect(binomialBounds(3, 0.5, 1e-6)).toEqual({ min: 0, max: 3 })
  })

  it('allows a single count when p is 0 or 1', () => {
    expect(binomialBounds(5, 0, 0.01)).toEqual({ min: 0, max: 0 })
    expect(binomialBounds(5, 1, 0.01)).toEqual({ min: 5, max: 5 })
  })
})
