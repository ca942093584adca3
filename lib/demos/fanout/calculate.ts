import { type ErrorBounds, getErrorBounds } from '../../theory/accuracy.ts'
import { type GossipSetting, type RoundLimit, solveDelivery } from '../../theory/delivery.ts'
import { getMaxFanout } from '../../theory/exact/send-limit.ts'
import {
  findMinFanout,
  findSmallest,
  listNearbyFanouts,
  meetsTarget,
  type ReachGoal,
} from '../../theory/minimum-fanout.ts'
import { findMinRounds, meetsTargetEventually } from '../../theory/minimum-rounds.ts'
import { compareFormulas, type FormulaComparison } from './formulas.ts'
import {
  countTrials,
  type MonteCarloResult,
  measureSpreadTime,
  runMonteCarlo,
  type SampledDelivery,
  type SampledReach,
  type SpreadTime,
  simulateDelivery,
  type TrialOptions,
} from './monte-carlo.ts'

/** Asks for the minimum fanout, the minimum rounds, or the probability that a given setting reaches every node. */
export type FanoutQuery = Omit<ReachGoal, 'rounds'> &
  TrialOptions & {
    intervalMs?: number | undefined
    preset?: 'memberlist' | undefined
    showsFormulas: boolean
  } & (
    | { solve: 'fanout'; rounds: RoundLimit }
    | { solve: 'rounds'; fanout: number; maxRounds: number | undefined }
    | { solve: 'probability'; fanout: number; rounds: RoundLimit }
  )

export type FanoutRow = {
  fanout: number
  method: 'exact' | 'hybrid' | 'simulated'
  delivery: SampledDelivery
}

/** The setting that answers the query, or the last one tried if none meets the target. `rows` add nearby fanouts. */
type Solution = FanoutRow & { rounds: RoundLimit; reach: SampledReach; isMet: boolean; rows: FanoutRow[] }

/** What must grow to meet the target. "sends" means that no fanout or round count can, and "network" that nothing arrives. */
type Shortfall = 'rounds' | 'fanout' | 'sends' | 'network'

export type FanoutResults = Solution & {
  query: FanoutQuery
  /** Undefined for a simulated result, whose `reach` has an interval. */
  errorBounds: ErrorBounds
  shortfall: Shortfall | undefined
  /** Whether sampling error could change the answer. */
  isTooClose: boolean
  time: SpreadTime | undefined
  trials: MonteCarloResult | undefined
  formulas: FormulaComparison | undefined
}

/** Answers a valid query. It can take seconds, so the command and the UI call it in a worker thread. */
export function calculateFanout(query: FanoutQuery): FanoutResults {
  const { intervalMs, trials, seed, showsFormulas } = query
  const solution = solve(query)
  const { fanout, rounds, method, delivery, isMet } = solution
  const setting = { ...query, fanout, rounds }
  return {
    ...solution,
    query,
    errorBounds:
      method === 'simulated' ? undefined : getErrorBounds(setting, method, delivery.byRound.length - 1),
    shortfall: isMet ? undefined : findShortfall(setting),
    isTooClose: isTooClose(query, solution),
    time: intervalMs === undefined ? undefined : measureSpreadTime(setting, intervalMs),
    trials: trials === undefined || needsSimulation(query) ? undefined : runMonteCarlo(setting, trials, seed),
    formulas: showsFormulas && query.solve !== 'rounds' ? compareFormulas(setting) : undefined,
  }
}

/** Counting rounds under a send limit makes every sender's age part of the state, which is too large to solve. */
export function needsSimulation(query: FanoutQuery): boolean {
  return query.maxSends !== undefined && (query.solve === 'rounds' || query.rounds !== 'inf')
}

function solve(query: FanoutQuery): Solution {
  switch (query.solve) {
    case 'probability': {
      const { fanout, rounds, target } = query
      const row = { fanout, ...(needsSimulation(query) ? simulate(query) : solveDelivery(query)) }
      const { reach } = row.delivery
      return { ...row, rounds, reach, isMet: meetsTarget(reach, target), rows: [row] }
    }
    case 'fanout': {
      const { minFanout, deliveryAt, methodAt } = needsSimulation(query)
        ? simulateMinFanout(query)
        : findMinFanout(query)
      const toRow = (fanout: number) => ({ fanout, method: methodAt(fanout), delivery: deliveryAt(fanout) })
      const row = toRow(minFanout ?? getMaxFanout(query))
      const rows = listNearbyFanouts(row.fanout, getMaxFanout(query)).map(toRow)
      return { ...row, rounds: query.rounds, reach: row.delivery.reach, isMet: minFanout !== null, rows }
    }
    case 'rounds': {
      const { method, delivery } = needsSimulation(query)
        ? simulate({ ...query, rounds: 'inf' })
        : findMinRounds(query, query.maxRounds)
      const first = delivery.byRound.findIndex((reach) => meetsTarget(reach, query.target))
      const rounds = first < 0 ? delivery.byRound.length - 1 : first
      const reach = delivery.byRound[rounds] as SampledReach
      return { fanout: query.fanout, method, delivery, rounds, reach, isMet: first >= 0, rows: [] }
    }
  }
}

const simulate = (setting: GossipSetting & TrialOptions) =>
  ({ method: 'simulated', delivery: simulateDelivery(setting) }) as const

function simulateMinFanout(goal: ReachGoal & TrialOptions) {
  const max = getMaxFanout(goal)
  // The search simulates several fanouts, so each gets fewer runs.
  const trials = goal.trials ?? countTrials({ ...goal, fanout: max }) / 2
  const deliveries: SampledDelivery[] = []
  const deliveryAt = (fanout: number) =>
    (deliveries[fanout] ??= simulateDelivery({ ...goal, fanout, trials }))
  const minFanout = findSmallest(
    (fanout) => meetsTarget(deliveryAt(fanout).reach, goal.target),
    Math.min(1, max),
    max,
  )
  return { minFanout, deliveryAt, methodAt: () => 'simulated' as const }
}

function findShortfall(goal: ReachGoal & { fanout: number }): Shortfall {
  if (goal.loss === 1) return 'network'
  if (meetsTargetEventually(goal)) return 'rounds'
  return meetsTargetEventually({ ...goal, fanout: getMaxFanout(goal) }) ? 'fanout' : 'sends'
}

/** Looks for the target in the confidence interval of the answer, or of a smaller setting that was rejected. */
function isTooClose(query: FanoutQuery, { fanout, rounds, delivery, rows }: Solution): boolean {
  const { solve, target } = query
  const deciding =
    solve === 'rounds'
      ? delivery.byRound.slice(0, Number(rounds) + 1)
      : rows.filter((row) => row.fanout <= fanout).map((row) => row.delivery.reach)
  return deciding.some(
    ({ pMiss, interval }) => pMiss > 0 && interval && interval.low < target && target < interval.high,
  )
}
