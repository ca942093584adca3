import { countLiveNodes, type GossipParams, type ReachStats } from '../gossip-params.ts'
import { createConstantReach } from '../infect-forever.ts'
import { computeEscapeProbabilities } from './escape.ts'
import { type ExactPhase, getExactPhaseLimit } from './exact-phase.ts'
import { InfectAndDiePhase } from './infect-and-die-phase.ts'
import { InfectForeverPhase } from './infect-forever-phase.ts'
import { MomentAccumulator } from './moment-accumulator.ts'
import { advanceMoments, estimateReach, type StateMoments } from './moments.ts'

/** Which nodes send in a round: every informed one, or those that learned in the round before. */
export type SenderPolicy = 'all' | 'fresh'

/**
 * The reach after 0, 1, …, `rounds` rounds of many nodes: exact while few are informed, because chance is large there
 * and whatever it does multiplies; after that mean and variance are enough.
 */
export function solveHybridRounds(spread: GossipParams, rounds: number, senders: SenderPolicy): ReachStats[] {
  return roundsBehind(frontOf(spread, rounds, senders), spread, rounds, senders)
}

/** The same from the source on by mean and variance alone: a guess, but in no time. */
export function estimateRounds(spread: GossipParams, rounds: number, senders: SenderPolicy): ReachStats[] {
  return roundsBehind(undefined, spread, rounds, senders)
}

function roundsBehind(
  front: ExactPhase | undefined,
  spread: GossipParams,
  rounds: number,
  senders: SenderPolicy,
): ReachStats[] {
  const alive = countLiveNodes(spread)
  if (alive === 1 || spread.fanout === 0) return createConstantReach(alive, rounds)
  const luck = computeEscapeProbabilities(spread)
  const gathering = new MomentAccumulator(alive)
  let clouds: StateMoments[] = front === undefined ? [createInitialMoments(alive)] : []
  const reached: ReachStats[] = [{ pAll: 0, pMiss: 1, missed: alive - 1 }]
  while (reached.length <= rounds) {
    clouds = clouds.map((cloud) => advanceMoments(cloud, luck, senders))
    front?.advanceRound(gathering)
    clouds.push(...gathering.drain())
    const among = { pAll: 0, pMiss: front?.probability ?? 0, missed: front?.missed ?? 0 }
    reached.push(sum([among, ...clouds.map(estimateReach)]))
  }
  return reached
}

function frontOf(spread: GossipParams, rounds: number, senders: SenderPolicy): ExactPhase | undefined {
  if (countLiveNodes(spread) === 1 || getExactPhaseLimit(spread.fanout, spread.loss) === 0) return undefined
  return senders === 'all' ? new InfectForeverPhase(spread, rounds) : new InfectAndDiePhase(spread, rounds)
}

/** The source alone. */
export function createInitialMoments(alive: number): StateMoments {
  return {
    probability: 1,
    uninformed: alive - 1,
    senders: 1,
    uninformedVariance: 0,
    covariance: 0,
    senderVariance: 0,
  }
}

function sum(reaches: ReachStats[]): ReachStats {
  return reaches.reduce((total, { pAll, pMiss, missed }) => ({
    pAll: total.pAll + pAll,
    pMiss: total.pMiss + pMiss,
    missed: total.missed + missed,
  }))
}
