import { sum } from '../../common/collections.ts'
import { createRng } from '../../simulator/random.ts'
import { getErrorBounds } from '../../theory/accuracy.ts'
import { type GossipSetting, isDeliveryCertain, solveDelivery } from '../../theory/delivery.ts'
import { countSends, estimateRunCost, runEpidemic, runInRounds } from '../../theory/epidemic.ts'
import type { ReachStats } from '../../theory/exact/gossip-params.ts'
import { estimateQuantile, type QuantileEstimate } from '../../theory/statistics/quantile-interval.ts'
import { type ConfidenceInterval, wilsonInterval } from '../../theory/statistics/wilson-interval.ts'
import { runOnTimers } from '../../theory/timer-epidemic.ts'
import { getLatencyInIntervals, type Timers } from './time-model.ts'

/** Without `trials`, the number of runs depends on their cost. */
export type TrialOptions = { trials?: number | undefined; seed?: number | undefined }
export type SampledSetting = GossipSetting & TrialOptions & Timers

const confidence = 0.99
/** Fewer runs have no 99th percentile. */
export const minTrials = 100
/** Budgets in simulated messages: under a second, and several seconds. */
const usualCost = 8e6
const maxCost = 2e8

/** For the runs that --trials asks for, of each setting that is tried. That many messages take minutes. */
const maxRequestedCost = 2e9

const estimateCost = (setting: Omit<SampledSetting, 'rounds'>): number =>
  estimateRunCost(setting) + setting.nodes * getLatencyInIntervals(setting)

export function getMaxTrials(setting: Omit<SampledSetting, 'rounds'>): number {
  return Math.floor(maxRequestedCost / estimateCost(setting))
}

/** At least 1,000 runs, unless they're costly. Returns 0 if a useful number would take too long. */
function countTrials(setting: Omit<SampledSetting, 'rounds'>, effort = 1): number {
  const cost = estimateCost(setting)
  if (setting.trials !== undefined) return cost > maxCost ? 0 : setting.trials
  const trials = Math.min(effort * 10_000, Math.max(1000, (effort * usualCost) / cost), maxCost / cost)
  return Math.floor(trials / minTrials) * minTrials
}

/** A run on timers is cheaper, and ends on the tick that informs the last node, so the fanout barely affects its cost. */
export function countDeliveryTrials(setting: Omit<SampledSetting, 'rounds'>): number {
  if (setting.intervalMs === undefined) return countTrials(setting)
  return countTrials({ ...setting, model: 'forever', fanout: 1 }, 2)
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
  return summarizeTrials(delivered, trials, fanout)
}

export function summarizeTrials(delivered: number, trials: number, fanout: number): MonteCarloResult {
  const interval = wilsonInterval(delivered, trials, 1 - confidence)
  return { trials, delivered, fanout, share: delivered / trials, ...interval, confidence }
}

/** `interval` is the confidence interval of a simulated pAll, and `delivered` counts the runs that finished in time. */
export type SampledReach = ReachStats & {
  interval?: ConfidenceInterval & { confidence: number; trials: number }
  delivered?: number
}
export type SampledDelivery = { reach: SampledReach; byRound: SampledReach[]; messages: number }

const maxListedRounds = 4096

/**
 * The reach by round, until the deadline or the end of the longest run. The final P(all) has a solver, so the runs
 * estimate only how many of the complete epidemics finish by each round. A lucky sample can't exceed the limit.
 */
export function simulateDelivery(setting: SampledSetting): SampledDelivery {
  const alive = setting.nodes - setting.crashed
  const deadline = setting.rounds === 'inf' ? maxListedRounds : setting.rounds
  const trials = setting.trials ?? countDeliveryTrials(setting)
  const { newlyInformed, newlyComplete, complete, messages } = tallyRuns(setting, deadline, trials)
  const { final, solverError } = solveFinalReach(setting)
  // The margin absorbs the rounding of a deadline that is exactly one interval plus the latency.
  const slowestHop = 1 + getLatencyInIntervals(setting) - 1e-9
  const estimateReach = (round: number): SampledReach => {
    const delivered = sum(newlyComplete.slice(0, round + 1))
    const share = delivered / Math.max(1, complete)
    const isCertain = alive === 1 || (isDeliveryCertain(setting) && Math.min(round, deadline) >= slowestHop)
    const { low, high } = isCertain
      ? { low: 1, high: 1 }
      : wilsonInterval(delivered, complete, 1 - confidence)
    // A sample without a miss doesn't make a miss impossible.
    const floor = isCertain ? 0 : Number.MIN_VALUE
    return {
      pAll: final.pAll * share,
      pMiss: Math.max(floor, Math.min(1, final.pMiss + final.pAll * (1 - share))),
      missed: Math.max(floor, final.missed, alive - sum(newlyInformed.slice(0, round + 1)) / trials),
      interval: {
        low: Math.max(0, final.pAll - solverError) * low,
        high: Math.min(1, final.pAll + solverError) * high,
        confidence,
        trials,
      },
      delivered,
    }
  }
  const byRound = newlyInformed.slice(0, maxListedRounds + 1).map((_, round) => estimateReach(round))
  return { reach: estimateReach(Math.ceil(deadline)), byRound, messages: messages / trials }
}

/** Sums over the runs. The arrays are indexed by round. */
function tallyRuns(setting: SampledSetting, deadline: number, trials: number) {
  const timing = { deadline, latency: getLatencyInIntervals(setting) }
  const rng = createRng(setting.seed ?? 1, 'trials')
  const newlyInformed: number[] = []
  const newlyComplete: number[] = []
  const totals = { complete: 0, messages: 0 }
  for (let trial = 0; trial < trials; trial++) {
    const { counts, messages, isComplete } =
      setting.intervalMs === undefined
        ? runInRounds(setting, deadline, rng)
        : runOnTimers(setting, timing, rng)
    totals.complete += Number(isComplete)
    totals.messages += messages
    for (const [round, count] of counts.entries()) {
      newlyInformed[round] = (newlyInformed[round] ?? 0) + count - (counts[round - 1] ?? 0)
      newlyComplete[round] = (newlyComplete[round] ?? 0) + Number(count === setting.nodes - setting.crashed)
    }
  }
  return { ...totals, newlyInformed, newlyComplete }
}

/** The reach with no deadline. Nodes that never stop sending reach every node, unless no message can arrive. */
function solveFinalReach(setting: GossipSetting): { final: ReachStats; solverError: number } {
  if (countSends(setting) === Number.POSITIVE_INFINITY) {
    const missed = setting.fanout === 0 || setting.loss === 1 ? setting.nodes - setting.crashed - 1 : 0
    return { final: { pAll: Number(missed === 0), pMiss: Number(missed > 0), missed }, solverError: 0 }
  }
  const { method, delivery } = solveDelivery({ ...setting, rounds: 'inf' })
  const solverError = method === 'exact' ? 0 : (getErrorBounds(setting, method, 'inf')?.pAll ?? 0)
  return { final: delivery.reach, solverError }
}

/** Null if too many runs never finish for this percentile to exist. */
type TimePercentile = QuantileEstimate | null

/** In milliseconds, over all runs. `delivered` of them informed every live node, and `pNever` is the probability of not doing so. */
export type SpreadTime =
  | {
      kind: 'measured'
      trials: number
      delivered: number
      pNever: number
      median: TimePercentile
      p99: TimePercentile
    }
  | { kind: 'too-few'; trials: number; delivered: number; needed: number }
  | { kind: 'too-rare' }
  | { kind: 'too-costly' }

/** Includes the runs that finish after the deadline. */
export function measureSpreadTime(setting: SampledSetting, intervalMs: number): SpreadTime {
  const trials = countTrials(setting)
  if (trials === 0) return { kind: 'too-costly' }
  const { final } = solveFinalReach(setting)
  // An epidemic that barely survives takes far longer to simulate than its messages suggest.
  if (final.pAll < 0.001) return { kind: 'too-rare' }
  const rng = createRng(setting.seed ?? 1, 'timers')
  const timing = { deadline: 0, latency: getLatencyInIntervals(setting) }
  const times = Array.from({ length: trials }, () => {
    const { isComplete, time } = runOnTimers(setting, timing, rng)
    return isComplete ? time * intervalMs : undefined
  })
    .filter((time) => time !== undefined)
    .sort((a, b) => a - b)
  const delivered = times.length
  if (delivered < minTrials) return { kind: 'too-few', trials, delivered, needed: minTrials }
  // Runs that never finish rank last. The solver gives their share, so a lucky sample can't produce a percentile.
  const estimate = (fraction: number) =>
    final.pAll < fraction ? null : estimateQuantile(times, fraction / final.pAll, 1 - confidence)
  return {
    kind: 'measured',
    trials,
    delivered,
    pNever: final.pMiss,
    median: estimate(0.5),
    p99: estimate(0.99),
  }
}
