import { formatNumber } from '../format.ts'
import { chiSquareTail } from '../statistics/chi-square-tail.ts'
import { pearsonChiSquare } from '../statistics/pearson.ts'

export const significanceLevel = 1e-6

/** In a smaller sample, such as a shrunk run, the evidence would look like noise. */
const minForwards = 2000

export const biasedShuffleMistake = {
  slug: 'biased-shuffle',
  title: 'Biased shuffle',
  cause:
    "Peer selection isn't uniform: every node picks the same array positions more often than others. Common causes are sorting with a random comparator, a shuffle that swaps each element with any index (or never with itself), and rounding a random number to the nearest index, which halves the probability of the first and last index.",
  fix: 'Copy the array and take each peer out at a uniformly random index (round down), or use a Fisher–Yates shuffle: swap each element with itself or with one not yet visited.',
}

/**
 * Runs a χ² test on how often each position in the peer list was picked, summed over all nodes.
 * A position that is never picked indicates a different mistake.
 */
export function detectPositionBias(counts: readonly number[]): string | undefined {
  const total = counts.reduce((sum, count) => sum + count, 0)
  if (total < minForwards || counts.some((count) => count === 0)) return undefined
  const expected = total / counts.length
  const statistic = pearsonChiSquare(
    counts,
    counts.map(() => expected),
  )
  if (chiSquareTail(statistic, counts.length - 1) > significanceLevel) return undefined
  const [min, max] = [Math.min(...counts), Math.max(...counts)]
  return `With ${formatNumber(total)} forwards, each of the ${counts.length} positions in the peer list should be picked about ${formatNumber(Math.round(expected))} times. The counts ranged from ${formatNumber(min)} for position ${counts.indexOf(min) + 1} to ${formatNumber(max)} for position ${counts.indexOf(max) + 1}.`
}
