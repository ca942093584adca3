import { computeDelivery, isDeliveryCertain, solveDelivery } from './delivery.ts'
import { meetsTarget, type ReachGoal } from './minimum-fanout.ts'

/** The number of rounds to report when the target is unreachable. */
const fallbackRounds = 16

/** Solves enough rounds to include the first that meets the target, unless none within `maxRounds` does. */
export function findMinRounds(goal: Omit<ReachGoal, 'rounds'> & { fanout: number }, maxRounds = 4096) {
  const { target } = goal
  const solve = (rounds: number) => solveDelivery({ ...goal, rounds })
  if (goal.fanout === 0 || goal.loss === 1 || !meetsTargetEventually(goal)) return solve(fallbackRounds)
  const estimate = computeDelivery({ ...goal, rounds: maxRounds }, 'estimate')
  const guess = estimate.byRound.findIndex((reach) => meetsTarget(reach, target))
  for (let rounds = guess < 0 ? maxRounds : guess + 1; ; rounds = Math.min(maxRounds, 2 * rounds)) {
    const solution = solve(rounds)
    const isMet = solution.delivery.byRound.some((reach) => meetsTarget(reach, target))
    if (isMet || rounds === maxRounds) return solution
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
