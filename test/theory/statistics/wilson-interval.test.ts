import { describe, expect, it } from 'vitest'
import { createRng } from '../../../lib/simulator/random.ts'
import { binomialBounds } from '../../../lib/theory/statistics/binomial-bounds.ts'
import { wilsonInterval } from '../../../lib/theory/statistics/wilson-interval.ts'

describe('wilsonInterval', () => {
  it('includes 1 if every trial succeeded', () => {
    expect(wilsonInterval(1000, 1000, 0.01).high).toBe(1)
  })

  // Newcombe, "Two-sided confidence intervals for the single proportion", 1998, table I, method 3.
  it.each([
    [81, 263, 0.2553, 0.3662],
    [15, 148, 0.0624, 0.1605],
    [0, 20, 0, 0.1611],
    [1, 29, 0.0061, 0.1718],
  ])('for %i successes in %i trials is [%d, %d]', (k, n, low, high) => {
    const interval = wilsonInterval(k, n, 0.05)
    expect(interval.low).toBeCloseTo(low, 4)
    expect(interval.high).toBeCloseTo(high, 4)
  })

  it('is [0, 1] with no trials', () => {
    expect(wilsonInterval(0, 0, 0.05)).toEqual({ low: 0, high: 1 })
  })

  it('covers the true probability at about the nominal rate', () => {
    const random = createRng(1, 'wilson')
    let missed = 0
    const experiments = 4000
    for (let experiment = 0; experiment < experiments; experiment++) {
      let successes = 0
      for (let trial = 0; trial < 200; trial++) if (random() < 0.2) successes++
      const { low, high } = wilsonInterval(successes, 200, 0.05)
      if (low > 0.2 || high < 0.2) missed++
    }
    const { min, max } = binomialBounds(experiments, 0.05, 1e-3)
    expect(missed).toBeGreaterThanOrEqual(min)
    expect(missed).toBeLessThanOrEqual(max)
  })
})
