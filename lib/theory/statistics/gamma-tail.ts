import { lgamma } from 'mathjs/number'

/** The relative tolerance for convergence. */
const precision = 1e-15
/** A safety limit. Both expansions converge in O(√a) iterations. */
const maxIterations = 1_000_000
/** Replaces a zero denominator in the modified Lentz method (Thompson and Barnett, 1986). */
const tiny = 1e-300

/**
 * The regularized upper incomplete gamma function Q(a, x) = Γ(a, x) / Γ(a). Uses a power series for x < a + 1, and
 * otherwise a continued fraction, which stays accurate for tiny Q (NIST DLMF 8.7.1 and 8.9.2; Numerical Recipes 6.2).
 * stdlib's `gammainc` 0.3.1 can't replace this: it's off by 2% at Q(1000, 1010).
 */
export function gammaTail(a: number, x: number): number {
  if (!(a > 0) || !(x >= 0)) throw new RangeError(`Q(${a}, ${x}) is undefined: expected a > 0 and x ≥ 0`)
  if (x === 0) return 1
  if (x === Number.POSITIVE_INFINITY) return 0
  const scale = Math.exp(a * Math.log(x) - x - lgamma(a))
  return x < a + 1 ? 1 - scale * lowerSeries(a, x) : scale * upperFraction(a, x)
}

function lowerSeries(a: number, x: number): number {
  let term = 1 / a
  let sum = term
  for (let n = 1; n < maxIterations && term > sum * precision; n++) {
    term *= x / (a + n)
    sum += term
  }
  return sum
}

function upperFraction(a: number, x: number): number {
  let b = x + 1 - a
  let c = 1 / tiny
  let d = 1 / b
  let fraction = d
  for (let n = 1; n < maxIterations; n++) {
    const an = -n * (n - a)
    b += 2
    d = 1 / avoidZero(an * d + b)
    c = avoidZero(b + an / c)
    const change = c * d
    fraction *= change
    if (Math.abs(change - 1) < precision) break
  }
  return fraction
}

function avoidZero(value: number): number {
  return Math.abs(value) < tiny ? tiny : value
}
