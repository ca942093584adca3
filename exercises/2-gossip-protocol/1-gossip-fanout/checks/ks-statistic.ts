import { sum } from '#statistics'

/** The Kolmogorov–Smirnov statistic: the largest gap between the empirical and the expected CDF. */
export function ksStatistic(counts: readonly number[], probabilities: readonly number[]): number {
  const n = sum(counts)
  let [seen, expected, gap] = [0, 0, 0]
  for (const [x, p] of probabilities.entries()) {
    seen += counts[x] ?? 0
    expected += p
    gap = Math.max(gap, Math.abs(seen / n - expected))
  }
  return gap
}

/**
 * The gap that n independent samples exceed with probability at most `errorRate`, for any distribution:
 * P(gap > ε) ≤ 2·e^(−2nε²) (Massart, "The tight constant in the Dvoretzky–Kiefer–Wolfowitz inequality", 1990).
 */
export function dkwBound(n: number, errorRate: number): number {
  return Math.sqrt(Math.log(2 / errorRate) / (2 * n))
}
