import { describe, expect, it } from 'vitest'
import {
  dkwBound,
  ksStatistic,
} from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/checks/ks-statistic.ts'
import { createRng } from '../../../../lib/simulator/random.ts'

describe('ksStatistic', () => {
  it('is zero when the counts match the probabilities', () => {
    expect(ksStatistic([20, 50, 30], [0.2, 0.5, 0.3])).toBeCloseTo(0, 12)
  })

  it('is the largest difference between the CDFs', () => {
    // The CDFs are 0.5, 0.6, 1 and 0.2, 0.7, 1.
    expect(ksStatistic([50, 10, 40], [0.2, 0.5, 0.3])).toBeCloseTo(0.3, 12)
  })

  it('exceeds the DKW bound no more often than the error rate', () => {
    const random = createRng(1, 'gap')
    const trials = 4000
    let above = 0
    for (let trial = 0; trial < trials; trial++) {
      const counts = [0, 0, 0, 0]
      for (let sample = 0; sample < 100; sample++) {
        const bin = Math.floor(random() * 4)
        counts[bin] = (counts[bin] ?? 0) + 1
      }
      if (ksStatistic(counts, [0.25, 0.25, 0.25, 0.25]) > dkwBound(100, 0.1)) above++
    }
    expect(above).toBeGreaterThan(0)
    expect(above / trials).toBeLessThan(0.1)
  })
})
