import { type PrunedResult, withAdaptivePrecision } from './adaptive-precision.ts'
import { countLiveNodes, type GossipParams, type ReachStats } from './gossip-params.ts'
import { createConstantReach } from './infect-forever.ts'
import { buildBatchMatrices, type SendLimit } from './send-limit.ts'
import { estimateMatrixCost } from './transition-matrix.ts'
import { summarizeReach, UninformedDistribution } from './uninformed-distribution.ts'

/**
 * The exact final reach when every informed node sends for one round, or until `maxSends`. Returns undefined after
 * `budget` multiplications.
 *
 * The order of senders doesn't affect the result, so we apply them one at a time and track only w, the number of
 * uninformed live nodes. The epidemic ends when all `alive` − w informed nodes have sent.
 */
export function solveToExtinction(params: GossipParams & SendLimit, budget: number): ReachStats | undefined {
  const alive = countLiveNodes(params)
  if (alive === 1 || params.fanout === 0) return createConstantReach(alive, 0)[0]
  if (estimateMatrixCost(params, alive - 1) > budget) return undefined
  const matrices = buildBatchMatrices(params, 0, alive - 1)
  return withAdaptivePrecision(alive, (pruneThreshold): PrunedResult<ReachStats> | undefined => {
    const distribution = new UninformedDistribution(alive - 1, matrices[0], pruneThreshold)
    const ended = new Float64Array(alive)
    distribution.add(alive - 1, 1)
    for (let sent = 1; sent <= alive && !distribution.isEmpty; sent++) {
      for (const matrix of matrices) distribution.applySender(matrix)
      const missed = alive - sent
      if (missed > 0 && missed <= distribution.high) ended[missed] = distribution.take(missed)
      if (distribution.multiplications > budget) return undefined
    }
    ended[0] = distribution.take(0)
    const finalReach = summarizeReach(ended)
    return { result: finalReach, finalReach, prunedProbability: distribution.dropped }
  })
}
