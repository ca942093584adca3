/**
 * Sets pmf[x] = C(trials, x) · p^x · q^(trials − x). Pass `q` = 1 − p explicitly to avoid cancellation when p is
 * close to 1. Uses a recurrence from the mode; hypergeometric.ts explains why it doesn't use mathjs.
 */
export function fillBinomialPmf(pmf: Float64Array, trials: number, p: number, q = 1 - p): void {
  pmf.fill(0)
  if (p <= 0 || q <= 0) {
    pmf[p <= 0 ? 0 : trials] = 1
    return
  }
  const mode = Math.min(trials, Math.floor((trials + 1) * p))
  pmf[mode] = 1
  let sum = 1
  let term = 1
  for (let x = mode; x < trials; x++) {
    term *= ((trials - x) * p) / ((x + 1) * q)
    pmf[x + 1] = term
    sum += term
  }
  term = 1
  for (let x = mode; x > 0; x--) {
    term *= (x * q) / ((trials - x + 1) * p)
    pmf[x - 1] = term
    sum += term
  }
  for (let x = 0; x <= trials; x++) pmf[x] = (pmf[x] ?? 0) / sum
}
