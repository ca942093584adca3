import { countLiveNodes, type GossipParams, type ReachStats } from '../gossip-params.ts'
import { createConstantReach } from '../infect-forever.ts'
import { buildTransitionMatrix } from '../transition-matrix.ts'
import { UninformedDistribution } from '../uninformed-distribution.ts'
import { computeEscapeProbabilities, type EscapeProbabilities } from './escape.ts'
import { getExactPhaseLimit } from './exact-phase.ts'
import { MomentAccumulator } from './moment-accumulator.ts'
import { estimateReach, type StateMoments } from './moments.ts'
import { createInitialMoments } from './rounds.ts'

const negligible = 1e-30

/**
 * The reach of many nodes that each send once, to the end: one sender at a time as in to-extinction.ts, the first of
 * them exactly, because it is then that a message dies out early if it does.
 *
 * After that w follows from mean and variance, and here without an approximation: by the last sender but one they are
 * the factorial moments of escape.ts. Everybody is informed if w = 0 by then; that it came to an end before, and would
 * have got there all the same, has a chance of the order (K ÷ N)².
 */
export function solveHybridExtinction(spread: GossipParams): ReachStats {
  const alive = countLiveNodes(spread)
  if (alive === 1 || spread.fanout === 0) return createConstantReach(alive, 0)[0] as ReachStats
  const sent = Math.min(alive - 1, getExactPhaseLimit(spread.fanout, spread.loss))
  const { ended, clouds } = exactly(spread, alive, sent)
  const luck = computeEscapeProbabilities(spread)
  return clouds.reduce((total, cloud) => {
    const { pAll, pMiss } = estimateReach(after(alive - 1 - sent, cloud, luck))
    return {
      pAll: total.pAll + pAll,
      pMiss: total.pMiss + pMiss,
      missed: total.missed + cloud.probability * finallyMissed(alive - sent, cloud, luck),
    }
  }, ended)
}

/** What has ended when `sent` have sent, and what goes on. */
function exactly(
  spread: GossipParams,
  alive: number,
  sent: number,
): { ended: ReachStats; clouds: StateMoments[] } {
  if (sent === 0) return { ended: { pAll: 0, pMiss: 0, missed: 0 }, clouds: [createInitialMoments(alive)] }
  const from = Math.max(0, alive - 1 - sent * spread.fanout - 1)
  const hits = buildTransitionMatrix(spread, from, alive - 1)
  const wave = new UninformedDistribution(alive - 1 - from, hits, negligible)
  wave.add(alive - 1 - from, 1)
  const ended = { pAll: 0, pMiss: 0, missed: 0 }
  for (let senders = 1; senders <= sent; senders++) {
    wave.applySender()
    const stuck = alive - senders
    if (stuck - from > wave.high) continue
    const chance = wave.take(stuck - from)
    ended.pMiss += chance
    ended.missed += chance * stuck
  }
  const gathering = new MomentAccumulator(alive)
  gathering.add(wave.take(0), from, 1)
  // The senders are counted from here on, so they are not part of a cloud.
  for (let w = wave.low; w <= wave.high; w++) gathering.add(wave.take(w), from + w, 1)
  return { ended, clouds: gathering.drain() }
}

function after(
  senders: number,
  cloud: StateMoments,
  { logSingle, logPairRatio }: EscapeProbabilities,
): StateMoments {
  const { probability, uninformed, uninformedVariance } = cloud
  const escaped = Math.exp(logSingle * senders)
  const added =
    uninformed * uninformed * escaped ** 2 * Math.expm1(logPairRatio * senders) +
    uninformed * escaped * (1 - escaped * Math.exp(logPairRatio * senders))
  return {
    ...cloud,
    probability,
    uninformed: uninformed * escaped,
    uninformedVariance: escaped ** 2 * uninformedVariance + added,
  }
}

/**
 * The expected w at the end, which comes when as many have sent as are informed: w = w0 · q1^(left − w), by Newton's
 * method from below, where the curve is convex and nothing is overshot.
 */
function finallyMissed(
  left: number,
  { uninformed: start }: StateMoments,
  { logSingle }: EscapeProbabilities,
): number {
  let w = 0
  for (let step = 0; step < 100; step++) {
    const value = start * Math.exp(logSingle * (left - w))
    const next = w + (value - w) / (1 + logSingle * value)
    if (!(next > w) || next >= left) break
    w = next
  }
  return w
}
