import { fillBinomialPmf } from '../../../theory/binomial.ts'

/**
 * The counts that n trials with success probability p stay within, ends included, but for a chance of at most `error`,
 * half of it at each end. For a number of trials fixed in advance: who looks after every trial and stops at the first
 * surprise will be surprised far more often.
 */
export function binomialBounds(n: number, p: number, error: number): { min: number; max: number } {
  const chances = new Float64Array(n + 1)
  fillBinomialPmf(chances, n, p)
  const least = firstBeyond(error / 2, chances)
  return { min: least, max: n - firstBeyond(error / 2, chances.reverse()) }
}

/** Where the sum from the left first exceeds `share`. It adds the smallest chances first, so that they keep their digits. */
function firstBeyond(share: number, chances: Float64Array): number {
  let sum = 0
  return chances.findIndex((chance) => {
    sum += chance
    return sum > share
  })
}
