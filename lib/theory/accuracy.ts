import type { RoundLimit, SolverMethod } from './delivery.ts'
import type { GossipParams } from './exact/gossip-params.ts'
import type { SendLimit } from './exact/send-limit.ts'

/** The absolute error of pAll and the relative error of pMiss. Undefined outside the tested range. */
export type ErrorBounds = { pAll: number; pMiss: number } | undefined

/** Above this size, the error from the exact phase dominates, and it doesn't shrink with more nodes. */
const maxTestedNodes = 1_000_000
const maxTestedFanout = 20
const maxTestedRounds = 200

/**
 * The exact solvers only add and multiply nonnegative numbers, so their only error is rounding. We measured under
 * 1e-11 and report ten times that. The hybrid solver ignores third moments, which are O(1/N).
 */
export function getErrorBounds(
  { nodes, fanout, maxSends: sends = fanout }: GossipParams & SendLimit,
  method: SolverMethod,
  rounds: RoundLimit,
): ErrorBounds {
  if (method === 'exact') return { pAll: 1e-10, pMiss: 1e-10 }
  if (sends > maxTestedFanout || (rounds !== 'inf' && rounds > maxTestedRounds)) return undefined
  const size = Math.min(nodes, maxTestedNodes)
  return { pAll: 5 / size, pMiss: (sends + 4) / size }
}
