import type { ReachStats } from './gossip-params.ts'

export type PrunedResult<Result> = { result: Result; finalReach: ReachStats; prunedProbability: number }

/** The maximum relative error that pruning may cause in pMiss and pAll. */
const tolerance = 1e-12
/** A smaller pAll is effectively zero, so its relative error is ignored. */
const minSignificantPAll = 1e-50
const pruneThresholds = [1e-30, 1e-120, 0]
const maxUnprunedNodes = 300

/**
 * Runs `solve` with ever lower pruning thresholds until the pruned mass is within tolerance, so a pMiss of 1e-40 is
 * as precise as one of 0.4. Returns undefined if `solve` does.
 */
export function withAdaptivePrecision<Result>(
  alive: number,
  solve: (threshold: number) => PrunedResult<Result> | undefined,
): Result | undefined {
  for (const threshold of alive <= maxUnprunedNodes ? [0] : pruneThresholds) {
    const solution = solve(threshold)
    if (solution === undefined) return undefined
    const { result, finalReach, prunedProbability } = solution
    const isPrecise =
      prunedProbability <= tolerance * finalReach.pMiss &&
      (finalReach.pAll < minSignificantPAll || prunedProbability <= tolerance * finalReach.pAll)
    if (isPrecise || prunedProbability === 0) return result
  }
  throw new Error('The solver pruned probability mass despite a threshold of 0.')
}
