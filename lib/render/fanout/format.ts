import { formatPortion } from '../../common/format.ts'
import type { SampledReach } from '../../demos/fanout/monte-carlo.ts'
import type { ConfidenceInterval } from '../../theory/statistics/wilson-interval.ts'

/**
 * A percentage with two decimals, or as many as `target` has. A near miss never rounds up to the target, or to
 * certainty.
 */
export function formatProbability(probability: number, target: number): string {
  const decimals = Math.min(maxDecimals, Math.max(2, String(target).length - '0.99'.length))
  const ceiling = probability < target ? Number((100 * target).toFixed(decimals)) : 100
  return `${formatPortion(100 * probability, ceiling, decimals)}%`
}

const maxDecimals = 6

/** A sample in which every run succeeds, or none does, supports neither ">99.99%" nor "0.00%". */
export function formatPAll({ pAll, pMiss, interval }: SampledReach, target: number): string {
  const text = formatProbability(keepUncertain(pAll, pMiss), target)
  if (interval === undefined || interval.low === interval.high) return text
  if (pAll === 0) return '~0%'
  return pMiss < Math.min(1e-4, 0.5 / interval.trials) ? '~100%' : text
}

export function formatInterval({ low, high }: ConfidenceInterval, target: number): string {
  return `${formatProbability(low, target)} to ${formatProbability(high, target)}`
}

/** A probability within 1e-16 of 1 is stored as 1, so only its complement shows that it isn't certain. */
export function keepUncertain(probability: number, complement: number): number {
  return complement > 0 ? Math.min(probability, 1 - Number.EPSILON) : probability
}

/** Three significant digits, for the probability of a miss, which may be tiny. */
export function formatSmallProbability(probability: number): string {
  if (probability === 0) return '0'
  // Floating point loses its precision near 1e-308.
  if (probability < 1e-300) return '<1e-300'
  if (probability > 0.999 && probability < 1) return formatPortion(probability, 1, 3)
  return probability < 1e-3 ? probability.toExponential(2) : probability.toPrecision(3)
}
