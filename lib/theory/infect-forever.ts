import { type PrunedResult, withAdaptivePrecision } from './adaptive-precision.ts'
import { countLiveNodes, type GossipParams, type ReachStats } from './gossip-params.ts'
import { buildTransitionMatrix, estimateMatrixCost, type TransitionMatrix } from './transition-matrix.ts'
import { UninformedDistribution } from './uninformed-distribution.ts'

/**
 * The exact reach after 0, 1, …, `rounds` synchronous rounds in which every node informed before the round sends.
 *
 * The state is w, the live nodes uninformed; A − w are informed and send, so a round takes w to T^(A − w) δ_w, with
 * T from hits.ts. All states at once by Horner's rule: for m = A … 1, put in the chance of w = A − m, then apply T
 * to all that is in. Whoever is put in at m undergoes T m times. A round costs A² · K ÷ 2 multiplications at most, and
 * about A times the width of the distribution in practice.
 *
 * Gives up, with undefined, when it would take more than `effort` multiplications.
 */
export function solveInfectForever(spread: GossipParams, rounds: number): ReachStats[]
export function solveInfectForever(
  spread: GossipParams,
  rounds: number,
  effort: number,
): ReachStats[] | undefined
export function solveInfectForever(
  spread: GossipParams,
  rounds: number,
  effort = Number.POSITIVE_INFINITY,
): ReachStats[] | undefined {
  const alive = countLiveNodes(spread)
  if (alive === 1 || spread.fanout === 0) return createConstantReach(alive, rounds)
  if (estimateMatrixCost(spread, alive - 1) > effort) return undefined
  return iterateRounds(
    alive,
    { matrix: buildTransitionMatrix(spread, 0, alive - 1), picks: 1 },
    rounds,
    effort,
  )
}

/** What one sender does in a round: `picks` times what `hits` says. */
type SenderStep = { matrix: TransitionMatrix; picks: number }

export function iterateRounds(
  alive: number,
  { matrix, picks }: SenderStep,
  rounds: number,
  effort = Number.POSITIVE_INFINITY,
): ReachStats[] | undefined {
  return withAdaptivePrecision(alive, (negligible): PrunedResult<ReachStats[]> | undefined => {
    let [now, next] = [
      new UninformedDistribution(alive - 1, matrix, negligible),
      new UninformedDistribution(alive - 1, matrix, negligible),
    ]
    now.add(alive - 1, 1)
    const reached = [reachOf(now)]
    while (reached.length <= rounds) {
      next.add(0, now.take(0))
      for (let senders = alive - now.low; senders > 0; senders--) {
        const w = alive - senders
        if (w <= now.high) next.add(w, now.take(w))
        for (let pick = 0; pick < picks; pick++) next.applySender()
        if (now.multiplications + next.multiplications > effort) return undefined
      }
      now.clear()
      ;[now, next] = [next, now]
      reached.push(reachOf(now))
    }
    return { result: reached, last: reached.at(-1) as ReachStats, dropped: now.dropped + next.dropped }
  })
}

/** What becomes of a message that cannot or need not go anywhere. */
export function createConstantReach(alive: number, rounds: number): ReachStats[] {
  const done = alive === 1
  return Array.from({ length: rounds + 1 }, () => ({
    pAll: done ? 1 : 0,
    pMiss: done ? 0 : 1,
    missed: alive - 1,
  }))
}

function reachOf({ probabilities, low, high }: UninformedDistribution): ReachStats {
  let [pMiss, missed] = [0, 0]
  // From the top, where there is least: small numbers are added up before they meet large ones.
  for (let w = high; w >= low; w--) {
    pMiss += probabilities[w] as number
    missed += w * (probabilities[w] as number)
  }
  return { pAll: probabilities[0] as number, pMiss, missed }
}
