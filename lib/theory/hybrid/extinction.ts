import { sum } from '../../common/collections.ts'
import { countLiveNodes, type GossipParams, type ReachStats } from '../exact/gossip-params.ts'
import { createConstantReach } from '../exact/infect-forever.ts'
import { buildBatchMatrices, listBatches, type SendLimit } from '../exact/send-limit.ts'
import { UninformedDistribution } from '../exact/uninformed-distribution.ts'
import { computeEscapeProbabilities, type EscapeProbabilities } from './escape.ts'
import { getExactPhaseLimit } from './exact-phase.ts'
import { MomentAccumulator } from './moment-accumulator.ts'
import { estimateReach, type StateMoments } from './moments.ts'
import { createInitialMoments, sumReach } from './rounds.ts'

const pruneThreshold = 1e-30

/**
 * Approximates ../extinction.ts for large clusters. The first senders are applied exactly, because that's when an
 * epidemic is most likely to die out.
 *
 * The moments in escape.ts then give the mean and variance of w, the number of uninformed nodes, after the
 * second-to-last sender, and pAll is P(w = 0). Ignoring extinction in between adds an error of O((fanout ÷ nodes)²).
 */
export function solveHybridExtinction(params: GossipParams & SendLimit): ReachStats {
  const alive = countLiveNodes(params)
  if (alive === 1 || params.fanout === 0) return createConstantReach(alive, 0)[0] as ReachStats
  const sent = Math.min(alive - 1, getExactPhaseLimit(params.maxSends ?? params.fanout, params.loss))
  const { ended, buckets } = runExactPhase(params, alive, sent)
  // A node's rounds are independent, so their escape probabilities multiply.
  const batches = listBatches(params).map((fanout) => computeEscapeProbabilities({ ...params, fanout }))
  const escapeProbabilities = {
    logSingle: sum(batches.map(({ logSingle }) => logSingle)),
    logPairRatio: sum(batches.map(({ logPairRatio }) => logPairRatio)),
  }
  const surviving = buckets.map((bucket) => ({
    ...estimateReach(applySenders(alive - 1 - sent, bucket, escapeProbabilities)),
    missed: bucket.probability * solveFinalMissed(alive - sent, bucket, escapeProbabilities),
  }))
  return sumReach([ended, ...surviving])
}

/** Applies the first `sent` senders. Returns the reach of the extinct states and the moments of the surviving ones. */
function runExactPhase(
  params: GossipParams & SendLimit,
  alive: number,
  sent: number,
): { ended: ReachStats; buckets: StateMoments[] } {
  if (sent === 0) return { ended: { pAll: 0, pMiss: 0, missed: 0 }, buckets: [createInitialMoments(alive)] }
  const from = Math.max(0, alive - 1 - sent * (params.maxSends ?? params.fanout) - 1)
  const matrices = buildBatchMatrices(params, from, alive - 1)
  const distribution = new UninformedDistribution(alive - 1 - from, matrices[0], pruneThreshold)
  distribution.add(alive - 1 - from, 1)
  const ended = { pAll: 0, pMiss: 0, missed: 0 }
  for (let senders = 1; senders <= sent; senders++) {
    for (const matrix of matrices) distribution.applySender(matrix)
    const missed = alive - senders
    if (missed - from > distribution.high) continue
    const probability = distribution.take(missed - from)
    ended.pMiss += probability
    ended.missed += probability * missed
  }
  const accumulator = new MomentAccumulator(alive)
  accumulator.add(distribution.take(0), from, 1)
  // The caller tracks the number of senders, so pass a constant here.
  for (let w = distribution.low; w <= distribution.high; w++)
    accumulator.add(distribution.take(w), from + w, 1)
  return { ended, buckets: accumulator.drain() }
}

function applySenders(
  senders: number,
  bucket: StateMoments,
  { logSingle, logPairRatio }: EscapeProbabilities,
): StateMoments {
  const { uninformed, uninformedVariance } = bucket
  const escaped = Math.exp(logSingle * senders)
  const addedVariance =
    uninformed * uninformed * escaped ** 2 * Math.expm1(logPairRatio * senders) +
    uninformed * escaped * (1 - escaped * Math.exp(logPairRatio * senders))
  return {
    ...bucket,
    uninformed: uninformed * escaped,
    uninformedVariance: escaped ** 2 * uninformedVariance + addedVariance,
  }
}

/**
 * The epidemic ends when every informed node has sent, so the expected final w solves w = w0 · q1^(remaining − w).
 * The curve is convex, so Newton's method from 0 never overshoots. mathjs has no general root finder.
 */
function solveFinalMissed(
  remaining: number,
  { uninformed: start }: StateMoments,
  { logSingle }: EscapeProbabilities,
): number {
  let w = 0
  for (let iteration = 0; iteration < 100; iteration++) {
    const value = start * Math.exp(logSingle * (remaining - w))
    const next = w + (value - w) / (1 + logSingle * value)
    if (!(next > w) || next >= remaining) break
    w = next
  }
  return w
}
