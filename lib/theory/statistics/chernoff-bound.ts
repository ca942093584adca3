/**
 * A one-sided bound on the probability that the mean of n independent samples is at least as extreme as `mean`.
 * A sample equals x with probability `probabilities[x]`.
 * Minimizes (E[e^(θX)] · e^(−θ·mean))^n over θ (Chernoff, "A measure of asymptotic efficiency", 1952).
 */
export function chernoffBound(mean: number, n: number, probabilities: readonly number[]): number {
  const expectation = probabilities.reduce((sum, p, x) => sum + p * x, 0)
  if (mean === expectation) return 1
  const sign = Math.sign(mean - expectation)
  const exponent = (theta: number) => logMoment(sign * theta, mean, probabilities)
  // The exponent is convex in θ, so bracket the minimum and then run a ternary search.
  let low = 0
  let high = 1
  while (exponent(2 * high) < exponent(high) && high < maxTheta) high *= 2
  high *= 2
  for (let iteration = 0; iteration < 60; iteration++) {
    const left = low + (high - low) / 3
    const right = high - (high - low) / 3
    if (exponent(left) < exponent(right)) high = right
    else low = left
  }
  return Math.min(1, Math.exp(n * exponent((low + high) / 2)))
}

/** Caps the search, because the exponent has no minimum if `mean` is outside the range of the samples. */
const maxTheta = 1e4

/** log E[e^(θ(X − mean))], computed with log-sum-exp to avoid overflow. */
function logMoment(theta: number, mean: number, probabilities: readonly number[]): number {
  const powers = probabilities.flatMap((p, x) => (p > 0 ? [Math.log(p) + theta * (x - mean)] : []))
  const largest = Math.max(...powers)
  return largest + Math.log(powers.reduce((sum, power) => sum + Math.exp(power - largest), 0))
}
