import { expect, it } from 'vitest'
import { countBound } from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader/count-bound.ts'
import { fillBinomialPmf } from '../../../../lib/theory/exact/binomial.ts'

/** The exact probability that a Binomial(n, p) count is rejected. */
function computeRejectionRate(n: number, p: number, expected: number, alpha: number) {
  const pmf = new Float64Array(n + 1)
  fillBinomialPmf(pmf, n, p)
  return pmf.reduce((total, mass, count) => (countBound(count, expected) <= alpha ? total + mass : total), 0)
}

it.each([5, 35, 800, 20_000])('rejects at most a share α of unbiased counts of %i trials', (n) => {
  for (const p of [0.001, 2 / 23, 0.5])
    for (const alpha of [0.1, 1e-4, 1e-12])
      expect(computeRejectionRate(n, p, n * p, alpha)).toBeLessThanOrEqual(alpha)
})

// The sample size and the error rate are about those of one pool in task 2.1.
it.each([0, 0.7, 1.35, 2])('detects %f times the expected rate', (ratio) => {
  const [n, p] = [20_000, 2 / 23]
  expect(computeRejectionRate(n, ratio * p, n * p, 1e-12)).toBeGreaterThan(1 - 1e-6)
})
