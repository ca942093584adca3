import type { ReachStats } from '../gossip-params.ts'
import type { EscapeProbabilities } from './escape.ts'

/**
 * Many states at once, by mean and variance: `chance` of being in the cloud at all, and within it the uninformed `w`
 * and the next `senders`, with var(w) = `ww`, var(senders) = `ss` and their covariance `ws`.
 */
export type StateMoments = {
  probability: number
  uninformed: number
  senders: number
  uninformedVariance: number
  covariance: number
  senderVariance: number
}

/**
 * A round of a cloud. One state goes to E[w'] = g(w, s) = w · q1^s; over the cloud the second derivatives of g times
 * half the variances come on top. var(w') is what g's slopes make of the variance before, and what the round adds by
 * itself: w² · (q2^s − q1^(2s)) + w · q1^s − w · q2^s, taken over the cloud as well. The senders of the next round are those informed now, or all.
 */
export function advanceMoments(
  cloud: StateMoments,
  { logSingle, logPairRatio }: EscapeProbabilities,
  senders: 'all' | 'fresh',
): StateMoments {
  const { probability, uninformed, senders: s, uninformedVariance, covariance: ws, senderVariance } = cloud
  const escaped = Math.exp(logSingle * s)
  const [slopeW, slopeS] = [escaped, uninformed * logSingle * escaped]
  const mean = escaped * (uninformed + logSingle * ws + 0.5 * uninformed * logSingle ** 2 * senderVariance)
  const bothEscaped =
    escaped ** 2 * (uninformed + 2 * logSingle * ws + 2 * uninformed * logSingle ** 2 * senderVariance)
  const together =
    escaped ** 2 * Math.expm1(logPairRatio * s) * (uninformed * uninformed + uninformedVariance)
  const added = together + mean - bothEscaped * Math.exp(logPairRatio * s)
  const variance =
    slopeW ** 2 * uninformedVariance + 2 * slopeW * slopeS * ws + slopeS ** 2 * senderVariance + added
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
  const covariance = slopeW * uninformedVariance + slopeS * ws
  return {
    ...{ probability, uninformed: mean, senders: uninformed - mean, uninformedVariance: variance },
    ...{ covariance: covariance - variance, senderVariance: uninformedVariance + variance - 2 * covariance },
  }
}

/**
 * P(w = 0) from the mean μ and the variance: of the binomial distribution that has both when the variance is below μ,
 * of the negative binomial when it is above, which is the same formula. With κ = variance − μ it is
 * exp(−(μ² ÷ κ) · ln(1 + κ ÷ μ)) = exp(−μ + κ ÷ 2 − …), so it is right to the second factorial cumulant. Never 1 − it:
 * what comes back is ln P(w = 0).
 */
function logChanceOfNone(mean: number, variance: number): number {
  if (mean <= 0) return 0
  const excess = (variance - mean) / mean
  // The first terms of the series, where the quotient would be 0 ÷ 0.
  if (Math.abs(excess) < 1e-6) return -mean * (1 - excess / 2)
  return excess <= -1 ? Number.NEGATIVE_INFINITY : (-mean / excess) * Math.log1p(excess)
}

export function estimateReach({ probability, uninformed, uninformedVariance }: StateMoments): ReachStats {
  const none = logChanceOfNone(uninformed, uninformedVariance)
  return {
    pAll: probability * Math.exp(none),
    pMiss: -probability * Math.expm1(none),
    missed: probability * Math.max(0, uninformed),
  }
}
