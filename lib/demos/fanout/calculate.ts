import { type ErrorBounds, getErrorBounds } from '../../theory/accuracy.ts'
import { type RoundLimit, solveDelivery } from '../../theory/delivery.ts'
import { getMaxFanout } from '../../theory/exact/send-limit.ts'
import { findMinFanout, listNearbyFanouts, meetsTarget, type ReachGoal } from '../../theory/minimum-fanout.ts'
import { findMinRounds, meetsTargetEventually } from '../../theory/minimum-rounds.ts'
import { compareFormulas, type FormulaComparison } from './formulas.ts'
import {
  type MonteCarloResult,
  measureSpreadTime,
  runMonteCarlo,
  type SampledDelivery,
  type SampledReach,
  type SampledSetting,
  type SpreadTime,
  simulateDelivery,
  summarizeTrials,
  type TrialOptions,
} from './monte-carlo.ts'
import { findMinSends, type SendLimitAdvice, simulateMinFanout, straddlesTarget } from './search.ts'
import { needsSimulation } from './time-model.ts'

/** Asks for the minimum fanout, the minimum rounds, or the probability that a given setting reaches every node. */
export type FanoutQuery = Omit<ReachGoal, 'rounds'> &
  TrialOptions & {
    /** Selects the model of time, and the meaning of `rounds`: see time-model.ts. */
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
  /** The smallest send limit that meets the target, if the query's limit is what misses it. */
  minSends: SendLimitAdvice | undefined
  /** Whether sampling error could change the answer. */
  isTooClose: boolean
  time: SpreadTime | undefined
  trials: MonteCarloResult | undefined
  formulas: FormulaComparison | undefined
}

/** Answers a valid query. It can take seconds, so the command and the UI call it in a worker thread. */
export function calculateFanout(query: FanoutQuery): FanoutResults {
  const { intervalMs, showsFormulas } = query
  const solution = solve(query)
  const { fanout, rounds, method, delivery, reach, isMet } = solution
  const setting = { ...query, fanout, rounds }
  return {
    ...solution,
    query,
    errorBounds:
      method === 'simulated' ? undefined : getErrorBounds(setting, method, delivery.byRound.length - 1),
    shortfall: isMet ? undefined : findShortfall(setting),
    minSends: isMet
      ? undefined
      : findMinSends(
          { ...setting, rounds: query.solve === 'rounds' ? 'inf' : rounds },
          query.solve === 'fanout',
        ),
    isTooClose: isTooClose(query, solution),
    time: intervalMs === undefined ? undefined : measureSpreadTime(setting, intervalMs),
    trials: reportTrials(setting, reach),
    formulas: showsFormulas && query.solve !== 'rounds' ? compareFormulas(setting) : undefined,
  }
}

/** The runs that the query asked for. A simulated result has already made them. */
function reportTrials(setting: SampledSetting, { delivered }: SampledReach): MonteCarloResult | undefined {
  const { trials, seed, fanout } = setting
  if (trials === undefined) return undefined
  return delivered === undefined
    ? runMonteCarlo(setting, trials, seed)
    : summarizeTrials(delivered, trials, fanout)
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

const simulate = (setting: SampledSetting) =>
  ({ method: 'simulated', delivery: simulateDelivery(setting) }) as const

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
  return deciding.some((reach) => straddlesTarget(reach, target))
}
