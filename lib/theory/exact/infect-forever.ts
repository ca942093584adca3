import { type PrunedResult, withAdaptivePrecision } from './adaptive-precision.ts'
import { countLiveNodes, type GossipParams, type ReachStats } from './gossip-params.ts'
import { buildTransitionMatrix, estimateMatrixCost, type TransitionMatrix } from './transition-matrix.ts'
import { summarizeReach, UninformedDistribution } from './uninformed-distribution.ts'

/**
 * The exact reach after 0, 1, …, `rounds` synchronous rounds, when every informed node sends in every round.
 * Returns undefined after `budget` multiplications.
 *
 * The state is w, the number of the A live nodes that are uninformed. A round applies the transition matrix T once per
 * sender, so A − w times. Horner's rule handles all states together: for m = A … 1, add the probability of w = A − m,
 * then apply T. A round costs at most A² · fanout ÷ 2 multiplications, and far fewer with pruning.
 */
export function solveInfectForever(params: GossipParams, rounds: number): ReachStats[]
export function solveInfectForever(
  params: GossipParams,
  rounds: number,
  budget: number,
): ReachStats[] | undefined
export function solveInfectForever(
  params: GossipParams,
  rounds: number,
  budget = Number.POSITIVE_INFINITY,
): ReachStats[] | undefined {
  const alive = countLiveNodes(params)
  if (alive === 1 || params.fanout === 0) return createConstantReach(alive, rounds)
  if (estimateMatrixCost(params, alive - 1) > budget) return undefined
  return iterateRounds(
    alive,
    { matrix: buildTransitionMatrix(params, 0, alive - 1), picks: 1 },
    rounds,
    budget,
  )
}

/** In each round, `matrix` is applied `picks` times per sender. */
type SenderTransition = { matrix: TransitionMatrix; picks: number }

export function iterateRounds(
  alive: number,
  { matrix, picks }: SenderTransition,
  rounds: number,
  budget = Number.POSITIVE_INFINITY,
): ReachStats[] | undefined {
  return withAdaptivePrecision(alive, (pruneThreshold): PrunedResult<ReachStats[]> | undefined => {
    let current = new UninformedDistribution(alive - 1, matrix, pruneThreshold)
    let next = new UninformedDistribution(alive - 1, matrix, pruneThreshold)
    current.add(alive - 1, 1)
    const byRound = [summarizeReach(current.probabilities, current.low, current.high)]
    while (byRound.length <= rounds) {
      next.add(0, current.take(0))
      for (let senders = alive - current.low; senders > 0; senders--) {
        const w = alive - senders
        if (w <= current.high) next.add(w, current.take(w))
        for (let pick = 0; pick < picks; pick++) next.applySender()
        if (current.multiplications + next.multiplications > budget) return undefined
      }
      current.clear()
      ;[current, next] = [next, current]
      byRound.push(summarizeReach(current.probabilities, current.low, current.high))
    }
    return {
      result: byRound,
      finalReach: byRound.at(-1) as ReachStats,
      prunedProbability: current.dropped + next.dropped,
    }
  })
}

/** The reach per round when the message never leaves the source. */
export function createConstantReach(alive: number, rounds: number): ReachStats[] {
  const done = alive === 1
  return Array.from({ length: rounds + 1 }, () => ({
    pAll: done ? 1 : 0,
    pMiss: done ? 0 : 1,
    missed: alive - 1,
  }))
}
