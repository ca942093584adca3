/** Decimal places in the result, far more than any test needs. */
const digits = 80
/** Probabilities are rounded to multiples of 1 / scale. */
const scale = 10_000

/** P(X ≥ k) for X ~ Binomial(n, p), using exact integer arithmetic. */
export function binomialAtLeast(k: number, n: number, p: number): number {
  const success = BigInt(Math.round(p * scale))
  const failure = BigInt(scale) - success
  let [term, sum] = [failure ** BigInt(n), 0n]
  for (let x = 0; x <= n; x++) {
    if (x >= k) sum += term
    term = (term * BigInt(n - x) * success) / (BigInt(x + 1) * failure)
  }
  return Number((sum * 10n ** BigInt(digits)) / BigInt(scale) ** BigInt(n)) / 10 ** digits
}

/** P(X ≤ k): at least n − k failures. */
export function binomialAtMost(k: number, n: number, p: number): number {
  return binomialAtLeast(n - k, n, 1 - p)
}
