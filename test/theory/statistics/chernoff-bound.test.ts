import { describe, expect, it } from 'vitest'
import { chernoffBound } from '../../../lib/theory/statistics/chernoff-bound.ts'
import { binomialAtLeast, binomialAtMost } from '../../support/binomial-tails.ts'

const coin = [0.7, 0.3]

describe('chernoffBound', () => {
  it.each([
    [0.35, 100],
    [0.4, 200],
    [0.45, 2000],
  ])('is a close upper bound on P(mean ≥ %f)', (mean, n) => {
    const exact = binomialAtLeast(Math.round(mean * n), n, 0.3)
    const bound = chernoffBound(mean, n, coin)
    expect(bound).toBeGreaterThanOrEqual(exact)
    // The bound has the right exponent, but is loose by a factor of about √n.
    expect(bound).toBeLessThan(exact * 10 * Math.sqrt(n))
  })

  it('also bounds the lower tail', () => {
    const bound = chernoffBound(0.2, 200, coin)
    expect(bound).toBeGreaterThanOrEqual(binomialAtMost(40, 200, 0.3))
    expect(bound).toBeCloseTo(chernoffBound(0.8, 200, [0.3, 0.7]), 12)
  })

  it('matches the closed form for a biased coin', () => {
    // exp(−n · D(q ‖ p)) with the relative entropy D.
    const [q, p, n] = [0.4, 0.3, 50]
    const entropy = q * Math.log(q / p) + (1 - q) * Math.log((1 - q) / (1 - p))
    expect(chernoffBound(q, n, coin)).toBeCloseTo(Math.exp(-n * entropy), 10)
  })

  it('is 1 at the expected value and exact at the extremes', () => {
    expect(chernoffBound(0.3, 10, coin)).toBeCloseTo(1, 12)
    expect(chernoffBound(1, 10, coin)).toBeCloseTo(0.3 ** 10, 12)
    expect(chernoffBound(0, 10, coin)).toBeCloseTo(0.7 ** 10, 8)
  })
})
