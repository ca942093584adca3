import { countLiveNodes, type GossipParams, type ReachStats } from '../exact/gossip-params.ts'
import { createConstantReach } from '../exact/infect-forever.ts'
import { computeEscapeProbabilities } from './escape.ts'
import { type ExactPhase, getExactPhaseLimit } from './exact-phase.ts'
import { InfectAndDiePhase } from './infect-and-die-phase.ts'
import { InfectForeverPhase } from './infect-forever-phase.ts'
import { MomentAccumulator } from './moment-accumulator.ts'
import { advanceMoments, createMoments, estimateReach, type StateMoments } from './moments.ts'

/** Which informed nodes send in a round: all, or only those informed in the previous round. */
export type SenderPolicy = 'all' | 'fresh'

/**
 * Approximates the reach after 0, 1, …, `rounds` rounds in a large cluster. Early randomness compounds, so states
 * with few informed nodes are tracked exactly. Later states are tracked by mean and variance.
 * The "estimate" method skips the exact phase, which is much faster but less accurate.
 */
export function solveHybridRounds(
  params: GossipParams,
  rounds: number,
  senders: SenderPolicy,
  method: 'hybrid' | 'estimate',
): ReachStats[] {
  const exactPhase = method === 'hybrid' ? createExactPhase(params, rounds, senders) : undefined
  const alive = countLiveNodes(params)
  if (alive === 1 || params.fanout === 0) return createConstantReach(alive, rounds)
  const escapeProbabilities = computeEscapeProbabilities(params)
  const accumulator = new MomentAccumulator(alive)
  let buckets: StateMoments[] = exactPhase === undefined ? [createInitialMoments(alive)] : []
  const byRound: ReachStats[] = [{ pAll: 0, pMiss: 1, missed: alive - 1 }]
  while (byRound.length <= rounds) {
    buckets = buckets.map((bucket) => advanceMoments(bucket, escapeProbabilities, senders))
    exactPhase?.advanceRound(accumulator)
    buckets.push(...accumulator.drain())
    const exactReach = { pAll: 0, pMiss: exactPhase?.probability ?? 0, missed: exactPhase?.missed ?? 0 }
    byRound.push(sumReach([exactReach, ...buckets.map(estimateReach)]))
  }
  return byRound
}

function createExactPhase(
  params: GossipParams,
  rounds: number,
  senders: SenderPolicy,
): ExactPhase | undefined {
  if (countLiveNodes(params) === 1 || getExactPhaseLimit(params.fanout, params.loss) === 0) return undefined
  return senders === 'all' ? new InfectForeverPhase(params, rounds) : new InfectAndDiePhase(params, rounds)
}

/** The state in which only the source is informed. */
export const createInitialMoments = (alive: number) => createMoments(1, alive - 1, 1)

export function sumReach(parts: ReachStats[]): ReachStats {
  return parts.reduce((total, { pAll, pMiss, missed }) => ({
    pAll: total.pAll + pAll,
    pMiss: total.pMiss + pMiss,
    missed: total.missed + missed,
  }))
}
