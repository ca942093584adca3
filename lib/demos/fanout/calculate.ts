import { type ErrorBounds, getErrorBounds } from '../../theory/accuracy.ts'
import { type RoundLimit, solveDelivery } from '../../theory/delivery.ts'
import { getMaxFanout } from '../../theory/exact/send-limit.ts'
import { findMinFanout, listNearbyFanouts, meetsTarget, type ReachGoal } from '../../theory/minimum-fanout.ts'
import { findMinRounds, meetsTargetEventually } from '../../theory/minimum-rounds.ts'
import { compareFormulas, type FormulaComparison } from './formulas.ts'
import { getRetransmitScale } from './memberlist.ts'
import {
  countDeliveryTrials,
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
import { findMinSends, type MinSends, simulateMinFanout, straddlesTarget } from './search.ts'
import { needsSimulation, type Timers } from './time-model.ts'

/** Asks for the minimum fanout, the minimum rounds, or the probability that a given setting reaches every node. */
export type FanoutQuery = Omit<ReachGoal, 'rounds'> &
  TrialOptions &
  Timers & {
    preset?: 'memberlist' | undefined
    showsFormulas: boolean
    /** Also asks how many rounds a small fanout needs. */
    showsTradeOff?: boolean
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

/** Another setting that meets the query's target. */
type FanoutAdvice = Pick<Solution, 'fanout' | 'rounds' | 'reach'> & {
  /** Undefined if the query's send limit can stay. */
  maxSends: number | undefined
  messages: number
  isTooClose: boolean
}

export type FanoutResults = Solution & {
  query: FanoutQuery
  /** Undefined for a simulated result, whose `reach` has an interval. */
  errorBounds: ErrorBounds
  shortfall: Shortfall | undefined
  /** The smallest send limit that meets the target, if the query's limit is what misses it. */
  minSends: MinSends | undefined
  /** The cheapest setting that meets a target which the query misses. */
  advice: FanoutAdvice | undefined
  /** A small fanout that meets the target in more rounds than the query allows. */
  tradeOff: FanoutAdvice | undefined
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
  const shortfall = isMet ? undefined : findShortfall(setting)
  const minSends = isMet
    ? undefined
    : findMinSends(
        { ...setting, rounds: query.solve === 'rounds' ? 'inf' : rounds },
        query.solve === 'fanout',
      )
  return {
    ...solution,
    query,
    errorBounds:
      method === 'simulated' ? undefined : getErrorBounds(setting, method, delivery.byRound.length - 1),
    shortfall,
    minSends,
    advice: shortfall && findAdvice(query, shortfall, roundUpForPreset(query, minSends)),
    tradeOff: query.showsTradeOff ? findTradeOff(query, solution) : undefined,
    isTooClose: isTooClose(query, solution),
    time: intervalMs === undefined ? undefined : measureSpreadTime(setting, intervalMs),
    trials: reportTrials(setting, reach),
    formulas: showsFormulas && query.solve !== 'rounds' ? compareFormulas(setting) : undefined,
  }
}

/** The send limit caps the traffic, so it rises only if no fanout is enough. */
function findAdvice(
  query: FanoutQuery,
  shortfall: Shortfall,
  minSends: MinSends | undefined,
): FanoutAdvice | undefined {
  if (shortfall === 'network') return undefined
  if (query.solve !== 'probability') return minSends && solveForAdvice(query, minSends)
  const anyFanout = { ...query, solve: 'fanout' } as const
  const withSameLimit = shortfall === 'sends' ? undefined : solveForAdvice(anyFanout)
  if (withSameLimit) return withSameLimit
  const limit = roundUpForPreset(query, findMinSends(query, true))
  if (limit === undefined) return undefined
  // If the query's own fanout works with that limit, another would save no messages.
  return solveForAdvice(limit.maxSends === minSends?.maxSends ? query : anyFanout, limit)
}

/** Raises a send limit to the next one that the preset's library can be configured to use. */
function roundUpForPreset({ preset, nodes }: FanoutQuery, limit: MinSends | undefined): MinSends | undefined {
  if (preset === undefined || limit === undefined) return limit
  const scale = getRetransmitScale(nodes)
  return { ...limit, maxSends: scale * Math.ceil(limit.maxSends / scale) }
}

/** The default fanout of memberlist and of Hyperledger Fabric. */
const typicalFanout = 3
/** Under heavy loss, a longer search would take far more time than the answer itself. */
const maxTradeOffRounds = 60

/** Finds the rounds for the query's own fanout if that misses the target, and otherwise for a smaller one. */
function findTradeOff(query: FanoutQuery, answer: Solution): FanoutAdvice | undefined {
  const smallFanout = Math.min(typicalFanout, answer.isMet ? answer.fanout - 1 : answer.fanout)
  const fanout = query.solve === 'probability' && !answer.isMet ? query.fanout : smallFanout
  if (fanout < 1 || answer.rounds === 'inf') return undefined
  const slower = solveForAdvice({ ...query, solve: 'rounds', fanout, maxRounds: maxTradeOffRounds })
  return slower && Number(slower.rounds) > answer.rounds ? slower : undefined
}

/** Solves the advised query, so that the advice has the numbers that following it would show. */
function solveForAdvice(original: FanoutQuery, limit?: MinSends): FanoutAdvice | undefined {
  const query = { ...original, maxSends: limit?.maxSends ?? original.maxSends }
  if (isTooLargeToSimulate(query)) return undefined
  const solution = solve(query)
  if (!solution.isMet) return undefined
  const { fanout, rounds, reach, delivery } = solution
  return {
    fanout,
    rounds,
    reach,
    maxSends: limit?.maxSends,
    messages: delivery.messages,
    isTooClose: limit?.isTooClose || isTooClose(query, solution),
  }
}

export function isTooLargeToSimulate(query: FanoutQuery): boolean {
  const fanout = query.solve === 'fanout' ? getMaxFanout(query) : query.fanout
  return needsSimulation(query) && countDeliveryTrials({ ...query, fanout }) === 0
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
