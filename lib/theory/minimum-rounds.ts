import { computeDelivery, type DeliveryStats, isDeliveryCertain, solveDelivery } from './delivery.ts'
import { meetsTarget, type ReachGoal } from './minimum-fanout.ts'

/** `minRounds` is null if the target isn't met within `maxRounds`. `delivery` covers at least `minRounds` rounds. */
export type MinRoundsResult = {
  minRounds: number | null
  method: 'exact' | 'hybrid'
  delivery: DeliveryStats
}

/** The number of rounds to report when the target is unreachable. */
const fallbackRounds = 16

export function findMinRounds(
  goal: Omit<ReachGoal, 'rounds'> & { fanout: number },
  maxRounds = 4096,
): MinRoundsResult {
  const { target } = goal
  const solve = (rounds: number) => solveDelivery({ ...goal, rounds })
  if (goal.fanout === 0 || goal.loss === 1 || !meetsTargetEventually(goal)) {
    const solution = solve(fallbackRounds)
    return { minRounds: meetsTarget(solution.delivery.reach, target) ? 0 : null, ...solution }
  }
  const estimate = computeDelivery({ ...goal, rounds: maxRounds }, 'estimate')
  const guess = estimate.byRound.findIndex((reach) => meetsTarget(reach, target))
  for (let rounds = guess < 0 ? maxRounds : guess + 1; ; rounds = Math.min(maxRounds, 2 * rounds)) {
    const solution = solve(rounds)
    const index = solution.delivery.byRound.findIndex((reach) => meetsTarget(reach, target))
    if (index >= 0) return { minRounds: index, ...solution }
    if (rounds === maxRounds) return { minRounds: null, ...solution }
  }
}

/** Whether some number of rounds meets the target. */
export function meetsTargetEventually(goal: Omit<ReachGoal, 'rounds'> & { fanout: number }): boolean {
  const { model, maxSends, fanout, loss, target } = goal
  if (target === 0 || isDeliveryCertain(goal)) return true
  if (target === 1 || fanout === 0 || loss === 1) return false
  if (model === 'forever' && maxSends === undefined) return true
  return meetsTarget(solveDelivery({ ...goal, rounds: 'inf' }).delivery.reach, target)
}
