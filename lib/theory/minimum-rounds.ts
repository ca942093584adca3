import { computeDelivery, type DeliveryStats } from './delivery.ts'
import { meetsTarget, type ReachGoal } from './minimum-fanout.ts'

/** `minRounds` is null if the target is unreachable. `delivery` covers at least `minRounds` rounds. */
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
  const { model, target } = goal
  const solve = (rounds: number): Omit<MinRoundsResult, 'minRounds'> => {
    const delivery = computeDelivery(goal, model, rounds, 'exact')
    if (delivery !== undefined) return { delivery, method: 'exact' }
    return { delivery: computeDelivery(goal, model, rounds, 'hybrid'), method: 'hybrid' }
  }
  const nothingArrives = goal.fanout === 0 || goal.loss === 1
  if (nothingArrives || (model === 'once' && !meetsTargetEventually(goal))) {
    const solution = solve(fallbackRounds)
    return { minRounds: meetsTarget(solution.delivery.reach, target) ? 0 : null, ...solution }
  }
  const estimate = computeDelivery(goal, model, maxRounds, 'estimate')
  const guess = estimate.byRound.findIndex((reach) => meetsTarget(reach, target))
  for (let rounds = guess < 0 ? maxRounds : guess + 1; ; rounds = Math.min(maxRounds, 2 * rounds)) {
    const solution = solve(rounds)
    const index = solution.delivery.byRound.findIndex((reach) => meetsTarget(reach, target))
    if (index >= 0) return { minRounds: index, ...solution }
    if (rounds === maxRounds) return { minRounds: null, ...solution }
  }
}

/** Whether forward-once gossip meets the target given unlimited rounds. */
function meetsTargetEventually(goal: Omit<ReachGoal, 'rounds'> & { fanout: number }): boolean {
  const end = computeDelivery(goal, 'once', 'inf', 'exact') ?? computeDelivery(goal, 'once', 'inf', 'hybrid')
  return meetsTarget(end.reach, goal.target)
}
