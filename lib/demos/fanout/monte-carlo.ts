import { sum } from '../../common/collections.ts'
import { createRng } from '../../simulator/random.ts'
import { getErrorBounds } from '../../theory/accuracy.ts'
import { type GossipSetting, solveDelivery } from '../../theory/delivery.ts'
import { estimateRunCost, runEpidemic, timeEpidemic } from '../../theory/epidemic.ts'
import type { ReachStats } from '../../theory/exact/gossip-params.ts'
import { meetsTargetEventually } from '../../theory/minimum-rounds.ts'
import { estimateQuantile, type QuantileEstimate } from '../../theory/statistics/quantile-interval.ts'
import { type ConfidenceInterval, wilsonInterval } from '../../theory/statistics/wilson-interval.ts'

/** Without `trials`, the number of runs depends on their cost. */
export type TrialOptions = { trials?: number | undefined; seed?: number | undefined }

const confidence = 0.99
/** Fewer runs have no 99th percentile. */
const minTrials = 100
/** Budgets in simulated messages: under a second, and several seconds. */
const [usualCost, maxCost] = [8e6, 2e8]

/** 1,000 to 10,000 runs, or fewer if they're costly. Returns 0 if a useful number would take too long. */
export function countTrials(setting: Omit<GossipSetting, 'rounds'> & TrialOptions): number {
  const cost = estimateRunCost(setting)
  if (setting.trials !== undefined) return cost > maxCost ? 0 : setting.trials
  const trials = Math.min(10_000, Math.max(1000, usualCost / cost), maxCost / cost)
  return Math.floor(trials / minTrials) * minTrials
}

/** `delivered` runs informed every live node. `share` is their fraction, and `low` and `high` are its Wilson interval. */
export type MonteCarloResult = ConfidenceInterval &
  Record<'trials' | 'delivered' | 'fanout' | 'share' | 'confidence', number>

/** Estimates P(all) without the solvers, to check them. */
export function runMonteCarlo(setting: GossipSetting, trials: number, seed = 1): MonteCarloResult {
  const { nodes, crashed, fanout } = setting
  const rng = createRng(seed, 'trials')
  let delivered = 0
  for (let trial = 0; trial < trials; trial++)
    if (runEpidemic(setting, rng).at(-1) === nodes - crashed) delivered++
  const interval = wilsonInterval(delivered, trials, 1 - confidence)
  return { trials, delivered, fanout, share: delivered / trials, ...interval, confidence }
}

/** `interval` is the confidence interval of a simulated pAll. */
export type SampledReach = ReachStats & {
  interval?: ConfidenceInterval & { confidence: number; trials: number }
}
export type SampledDelivery = { reach: SampledReach; byRound: SampledReach[]; messages: number }

/**
 * The reach by round under a send limit, for "inf" until the longest run ends. The final P(all) has a solver, so the
 * runs estimate only how many of the complete epidemics finish by each round. A lucky sample can't exceed the limit.
 */
export function simulateDelivery(setting: GossipSetting & TrialOptions): SampledDelivery {
  const { nodes, crashed, fanout, maxSends = fanout, seed = 1 } = setting
  const alive = nodes - crashed
  const unlimited = { ...setting, rounds: 'inf' } as const
  const trials = countTrials(setting)
  const rng = createRng(seed, 'trials')
  // Both are indexed by round, and summed over the runs.
  const newlyInformed: number[] = []
  const newlyComplete: number[] = []
  for (let trial = 0; trial < trials; trial++) {
    const counts = runEpidemic(unlimited, rng)
    for (const [round, count] of counts.entries()) {
      newlyInformed[round] = (newlyInformed[round] ?? 0) + count - (counts[round - 1] ?? 0)
      newlyComplete[round] = (newlyComplete[round] ?? 0) + Number(count === alive)
    }
  }
  const { method, delivery } = solveDelivery(unlimited)
  const final = delivery.reach
  const solverError = method === 'exact' ? 0 : (getErrorBounds(setting, method, 'inf')?.pAll ?? 0)
  const complete = sum(newlyComplete)
  const rounds = setting.rounds === 'inf' ? newlyInformed.length - 1 : setting.rounds
  const byRound = Array.from({ length: rounds + 1 }, (_, round): SampledReach => {
    const inTime = sum(newlyComplete.slice(0, round + 1))
    const share = inTime / Math.max(1, complete)
    const { low, high } = wilsonInterval(inTime, complete, 1 - confidence)
    return {
      pAll: final.pAll * share,
      pMiss: Math.min(1, final.pMiss + final.pAll * (1 - share)),
      missed: Math.max(final.missed, alive - sum(newlyInformed.slice(0, round + 1)) / trials),
      interval: {
        low: Math.max(0, final.pAll - solverError) * low,
        high: Math.min(1, final.pAll + solverError) * high,
        confidence,
        trials,
      },
    }
  })
  const sends = newlyInformed
    .slice(0, rounds)
    .map((count, round) => count * Math.min(maxSends, fanout * (rounds - round)))
  return { reach: byRound[rounds] as SampledReach, byRound, messages: sum(sends) / trials }
}

/** In milliseconds, over the `delivered` runs that informed every live node. */
export type SpreadTime =
  | { kind: 'measured'; trials: number; delivered: number; median: QuantileEstimate; p99: QuantileEstimate }
  | { kind: 'too-few'; trials: number; delivered: number; needed: number }
  | { kind: 'too-rare' }
  | { kind: 'too-costly' }

/** Independent timers share no rounds, so a round limit doesn't apply. */
export function measureSpreadTime(
  setting: Omit<GossipSetting, 'rounds'> & TrialOptions,
  intervalMs: number,
): SpreadTime {
  const trials = countTrials(setting)
  if (trials === 0) return { kind: 'too-costly' }
  // An epidemic that barely survives takes far longer to simulate than its messages suggest.
  if (!meetsTargetEventually({ ...setting, target: 0.001 })) return { kind: 'too-rare' }
  const rng = createRng(setting.seed ?? 1, 'timers')
  const times = Array.from({ length: trials }, () => timeEpidemic(setting, rng))
    .flatMap((intervals) => (intervals === undefined ? [] : intervals * intervalMs))
    .sort((a, b) => a - b)
  const delivered = times.length
  if (delivered < minTrials) return { kind: 'too-few', trials, delivered, needed: minTrials }
  const estimate = (fraction: number) => estimateQuantile(times, fraction, 1 - confidence)
  return { kind: 'measured', trials, delivered, median: estimate(0.5), p99: estimate(0.99) }
}
