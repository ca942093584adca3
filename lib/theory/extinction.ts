import { type PrunedResult, withAdaptivePrecision } from './adaptive-precision.ts'
import { countLiveNodes, type GossipParams, type ReachStats } from './gossip-params.ts'
import { summarizeReach } from './infect-and-die.ts'
import { createConstantReach } from './infect-forever.ts'
import { buildTransitionMatrix, estimateMatrixCost } from './transition-matrix.ts'
import { UninformedDistribution } from './uninformed-distribution.ts'

/**
 * The exact reach when every node sends once, in the round after it learned, until nobody is left to send.
 *
 * In which order the informed send makes no difference to whom they reach together, so let them send one at a time.
 * After s of them have sent, w live nodes are uninformed and A − w informed; it is over when s = A − w, with w missed.
 * One number per state instead of two, and A steps in all.
 *
 * Gives up, with undefined, when it would take more than `effort` multiplications.
 */
export function solveToExtinction(spread: GossipParams): ReachStats
export function solveToExtinction(spread: GossipParams, effort: number): ReachStats | undefined
export function solveToExtinction(
  spread: GossipParams,
  effort = Number.POSITIVE_INFINITY,
): ReachStats | undefined {
  const alive = countLiveNodes(spread)
  if (alive === 1 || spread.fanout === 0) return createConstantReach(alive, 0)[0]
  if (estimateMatrixCost(spread, alive - 1) > effort) return undefined
  const hits = buildTransitionMatrix(spread, 0, alive - 1)
  return withAdaptivePrecision(alive, (negligible): PrunedResult<ReachStats> | undefined => {
    const wave = new UninformedDistribution(alive - 1, hits, negligible)
    const ended = new Float64Array(alive)
    wave.add(alive - 1, 1)
    for (let sent = 1; sent <= alive && !wave.isEmpty; sent++) {
      wave.applySender()
      const missed = alive - sent
      if (missed > 0 && missed <= wave.high) ended[missed] = wave.take(missed)
      if (wave.multiplications > effort) return undefined
    }
    ended[0] = wave.take(0)
    const last = summarizeReach(ended)
    return { result: last, last, dropped: wave.dropped }
  })
}
