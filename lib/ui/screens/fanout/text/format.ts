import { formatMetric, formatPortion, pluralize } from '../../../../common/format.ts'

/** Six decimals, or more if needed to keep a probability below 1 from rounding up to 1. */
export function formatProbability(probability: number): string {
  if (probability > 0 && probability < 1e-4) return formatSmallProbability(probability)
  for (let decimals = 6; decimals < 16; decimals++) {
    const text = probability.toFixed(decimals)
    if (Number(text) < 1 || probability === 1) return text
  }
  return formatPortion(probability, 1, 6)
}

/** A probability within 1e-16 of 1 is stored as 1, so only its complement shows that it isn't certain. */
export function keepUncertain(probability: number, complement: number): number {
  return complement > 0 ? Math.min(probability, 1 - Number.EPSILON) : probability
}

/** Three significant digits, for probabilities that may be tiny. */
export function formatSmallProbability(probability: number): string {
  if (probability === 0) return '0'
  if (probability > 0.999 && probability < 1) return formatPortion(probability, 1, 3)
  return probability < 1e-3 ? probability.toExponential(2) : probability.toPrecision(3)
}

export function formatProbabilityDelta(difference: number): string {
  if (difference === 0) return '0'
  const magnitude = Math.abs(difference)
  // A sign can't precede ">0.999".
  const format = magnitude > 0.999 ? formatProbability : formatSmallProbability
  return `${difference < 0 ? '-' : '+'}${format(magnitude)}`
}

/** Rounds down, with as many decimals as `target`, so that a near miss never looks like the target or like certainty. */
export function formatPercentage(probability: number, target: number): string {
  if (probability > 0 && probability < 0.001) return '<0.1%'
  const decimals = Math.min(maxDecimals, Math.max(1, String(target).length - '0.99'.length))
  return `${Math.floor(probability * 10 ** (decimals + 2)) / 10 ** decimals}%`
}

const maxDecimals = 6

export function formatClusterSize({ nodes, crashed }: { nodes: number; crashed: number }): string {
  return `${pluralize(nodes, 'node')}${crashed === 0 ? '' : `, ${formatMetric(crashed)} of them crashed`}`
}

export function formatLossClause(loss: number): string {
  return loss === 0 ? '' : `; each message is lost with probability ${loss}`
}
