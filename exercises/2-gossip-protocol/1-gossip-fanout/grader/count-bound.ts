/** The alternatives, as multiples of the expected rate. They're fixed, because fitting one to the data would void the bound. */
const rateRatios = [0.05, 0.5, 0.7, 0.85, 1.2, 1.5, 2, 4, 10]

/**
 * A two-sided p-value for `count` successes, in trials whose probabilities add up to `expected`: it's at most α with a
 * probability of at most α. Unlike χ², it holds for small counts, and if earlier outcomes determine the number of trials
 * and their probabilities.
 *
 * For any r, a trial multiplies r^count · e^((1 − r) · expected) by (1 + p(r − 1)) · e^(−p(r − 1)) ≤ 1 on average. The mean
 * over several r therefore reaches 1/α with a probability of at most α (Ville's inequality).
 */
export function countBound(count: number, expected: number): number {
  let total = 0
  for (const ratio of rateRatios) total += Math.exp(count * Math.log(ratio) + (1 - ratio) * expected)
  return Math.min(1, rateRatios.length / total)
}
