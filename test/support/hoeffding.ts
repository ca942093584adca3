/** The maximum probability that a statistical test rejects a correct program. */
export const falsePositiveRate = 1e-9

/**
 * Bounds the error of the mean of `count` independent samples from an interval of size `width`. Solves Hoeffding's
 * inequality, P(|mean − μ| ≥ t) ≤ 2·exp(−2·count·t² / width²), for t at `falsePositiveRate`.
 */
export function hoeffdingBound(count: number, width: number): number {
  return width * Math.sqrt(Math.log(2 / falsePositiveRate) / (2 * count))
}
