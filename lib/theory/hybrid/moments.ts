import type { ReachStats } from '../exact/gossip-params.ts'
import type { EscapeProbabilities } from './escape.ts'

/**
 * Summarizes a bucket of similar states: their total probability, and the means, variances and covariance of the
 * number of uninformed nodes (w) and the number of senders in the next round (s).
 */
export type StateMoments = {
  probability: number
  uninformed: number
  senders: number
  uninformedVariance: number
  covariance: number
  senderVariance: number
}

/** A bucket with a single state. */
export function createMoments(probability: number, uninformed: number, senders: number): StateMoments {
  return { probability, uninformed, senders, uninformedVariance: 0, covariance: 0, senderVariance: 0 }
}

/**
 * Advances a bucket by one round with the delta method. A single state has E[w'] = g(w, s) = w · q1^s (see escape.ts).
 * The new mean is the second-order expansion of g. The new variance is the old one propagated through g's gradient,
 * plus the bucket's average of the round's own variance, w² · (q2^s − q1^(2s)) + w · q1^s − w · q2^s.
 */
export function advanceMoments(
  bucket: StateMoments,
  { logSingle, logPairRatio }: EscapeProbabilities,
  senders: 'all' | 'fresh',
): StateMoments {
  const { probability, uninformed, senders: s, uninformedVariance, covariance, senderVariance } = bucket
  const escaped = Math.exp(logSingle * s)
  const slopeW = escaped
  const slopeS = uninformed * logSingle * escaped
  const mean =
    escaped * (uninformed + logSingle * covariance + 0.5 * uninformed * logSingle ** 2 * senderVariance)
  const bothEscaped =
    escaped ** 2 *
    (uninformed + 2 * logSingle * covariance + 2 * uninformed * logSingle ** 2 * senderVariance)
  const pairCorrection =
    escaped ** 2 * Math.expm1(logPairRatio * s) * (uninformed * uninformed + uninformedVariance)
  const roundVariance = pairCorrection + mean - bothEscaped * Math.exp(logPairRatio * s)
  const variance =
    slopeW ** 2 * uninformedVariance +
    2 * slopeW * slopeS * covariance +
    slopeS ** 2 * senderVariance +
    roundVariance
  if (senders === 'all') {
    return {
      probability,
      uninformed: mean,
      senders: s + uninformed - mean,
      uninformedVariance: variance,
      covariance: -variance,
      senderVariance: variance,
    }
  }
  const lagCovariance = slopeW * uninformedVariance + slopeS * covariance
  return {
    probability,
    uninformed: mean,
    senders: uninformed - mean,
    uninformedVariance: variance,
    covariance: lagCovariance - variance,
    senderVariance: uninformedVariance + variance - 2 * lagCovariance,
  }
}

/**
 * Estimates ln P(w = 0) by fitting a binomial (variance < mean μ) or negative binomial (variance > μ) distribution.
 * With κ = variance − μ, both give −(μ² ÷ κ) · ln(1 + κ ÷ μ), which is accurate to the second factorial cumulant.
 */
function estimateLogPAll(mean: number, variance: number): number {
  if (mean <= 0) return 0
  const excess = (variance - mean) / mean
  // Use the Taylor series to avoid 0 ÷ 0.
  if (Math.abs(excess) < 1e-6) return -mean * (1 - excess / 2)
  return excess <= -1 ? Number.NEGATIVE_INFINITY : (-mean / excess) * Math.log1p(excess)
}

export function estimateReach({ probability, uninformed, uninformedVariance }: StateMoments): ReachStats {
  const logPAll = estimateLogPAll(uninformed, uninformedVariance)
  return {
    pAll: probability * Math.exp(logPAll),
    pMiss: -probability * Math.expm1(logPAll),
    missed: probability * Math.max(0, uninformed),
  }
}
