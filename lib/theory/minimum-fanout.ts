import { memoize } from 'es-toolkit/function'
import {
  computeDelivery,
  type DeliveryStats,
  type GossipSetting,
  isDeliveryCertain,
  type SolverMethod,
} from './delivery.ts'
import { countLiveNodes } from './exact/gossip-params.ts'
import { getMaxFanout } from './exact/send-limit.ts'

/** The goal is met when pAll ≥ `target`. */
export type ReachGoal = Omit<GossipSetting, 'fanout'> & { target: number }

/** `minFanout` is null if even the largest fanout misses the target. */
export type MinFanoutResult = {
  minFanout: number | null
  deliveryAt(fanout: number): DeliveryStats
  /** A larger fanout than the answer may exceed the exact solver's budget. */
  methodAt(fanout: number): 'exact' | 'hybrid'
}

/** `none` means that no fanout is enough, and `unknown` that the solver couldn't compute one that the search needed. */
type SearchResult = number | 'none' | 'unknown'

const toFanout = (result: SearchResult) => (typeof result === 'number' ? result : null)

/** pAll is monotonic in the fanout, so binary search a cheap estimate, then refine it with an accurate solver. */
export function findMinFanout(goal: ReachGoal): MinFanoutResult {
  const max = getMaxFanout(goal)
  const min = Math.min(1, max)
  const meetsGoal = ({ reach }: DeliveryStats) => meetsTarget(reach, goal.target)
  const estimate = memoizeSolver(goal, 'estimate')
  const guess = findSmallest((fanout) => meetsGoal(estimate(fanout)), min, max) ?? max
  const exact = memoizeSolver(goal, 'exact')
  const hybrid = memoizeSolver(goal, 'hybrid')
  const search = (solve: typeof exact) => {
    if (goal.target === 1) return findGuaranteedFanout(goal)
    const isEnough = (fanout: number) => {
      const delivery = solve(fanout)
      return delivery && meetsGoal(delivery)
    }
    return findSmallestNear(guess, isEnough, min, max)
  }
  const found = search(exact)
  const minFanout = toFanout(found)
  // Reports show the answer and the fanout below it, so both must be exact.
  const reportedFanout = minFanout ?? max
  if (found !== 'unknown' && exact(reportedFanout) && exact(Math.max(min, reportedFanout - 1)))
    return {
      minFanout,
      deliveryAt: (fanout) => exact(fanout) ?? hybrid(fanout),
      methodAt: (fanout) => (exact(fanout) ? 'exact' : 'hybrid'),
    }
  return { minFanout: toFanout(search(hybrid)), deliveryAt: hybrid, methodAt: () => 'hybrid' }
}

/** Allows for rounding error, so that an exact tie meets the target. */
export function meetsTarget({ pMiss }: { pMiss: number }, target: number): boolean {
  return target === 1 ? pMiss === 0 : pMiss <= (1 - target) * (1 + 1e-12)
}

function findGuaranteedFanout(goal: ReachGoal): SearchResult {
  const max = getMaxFanout(goal)
  if (countLiveNodes({ ...goal, fanout: 0 }) === 1) return Math.min(1, max)
  return isDeliveryCertain({ ...goal, fanout: max }) && goal.rounds !== 0 ? max : 'none'
}

function memoizeSolver(goal: ReachGoal, method: 'hybrid' | 'estimate'): (fanout: number) => DeliveryStats
function memoizeSolver(goal: ReachGoal, method: SolverMethod): (fanout: number) => DeliveryStats | undefined
function memoizeSolver(goal: ReachGoal, method: SolverMethod): (fanout: number) => DeliveryStats | undefined {
  return memoize((fanout: number) => computeDelivery({ ...goal, fanout }, method))
}

/** Returns `fanout` and up to two valid fanouts on each side of it. */
export function listNearbyFanouts(fanout: number, maxFanout: number): number[] {
  const first = Math.max(Math.min(1, maxFanout), fanout - 2)
  const last = Math.min(maxFanout, fanout + 2)
  return Array.from({ length: last - first + 1 }, (_, index) => first + index)
}

/** Exponential search for the smallest integer in [min, max] that passes a monotonic test. Returns null if none does. */
export function findSmallest(test: (value: number) => boolean, min: number, max: number): number | null {
  let low = min - 1
  let high = min
  while (!test(high)) {
    if (high === max) return null
    low = high
    high = Math.min(max, Math.max(1, 2 * high))
  }
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2)
    if (test(middle)) high = middle
    else low = middle
  }
  return high
}

/** Like `findSmallest`, but searches linearly from a guess. Gives up as soon as `test` returns undefined. */
function findSmallestNear(
  guess: number,
  test: (value: number) => boolean | undefined,
  min: number,
  max: number,
): SearchResult {
  let candidate = guess
  for (let passes = test(candidate); passes !== true; passes = test(++candidate)) {
    if (passes === undefined) return 'unknown'
    if (candidate === max) return 'none'
  }
  while (candidate > min) {
    const previousPasses = test(candidate - 1)
    if (previousPasses === undefined) return 'unknown'
    if (!previousPasses) break
    candidate--
  }
  return candidate
}
