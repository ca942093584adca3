import type { MonteCarloResult } from '../../../demos/monte-carlo.ts'
import { getErrorBounds } from '../../../theory/accuracy.ts'
import type { DeliveryStats, RoundLimit } from '../../../theory/delivery.ts'
import type { EpidemicConfig } from '../../../theory/epidemic.ts'
import { findMinFanout, listNearbyFanouts, type MinFanoutResult } from '../../../theory/minimum-fanout.ts'
import { findMinRounds, type MinRoundsResult } from '../../../theory/minimum-rounds.ts'
import { computeIndependentMiss } from '../../../theory/textbook.ts'
import type { FanoutInvocation } from './command.ts'
import { describeAssumedDefaults, type FanoutQuery, parseFanoutQuery } from './query.ts'

type MinFanoutQuery = Extract<FanoutQuery, { solve: 'fanout' }>
type MinRoundsQuery = Extract<FanoutQuery, { solve: 'rounds' }>

export async function run(invocation: FanoutInvocation): Promise<number> {
  const query = parseFanoutQuery(invocation.options)
  const assumptions = describeAssumedDefaults(invocation.options)
  if (assumptions !== undefined) invocation.context.notify(assumptions)
  if (query.solve === 'rounds') await solveRounds(query, invocation)
  else await solveFanout(query, invocation)
  return 0
}

async function solveFanout(query: MinFanoutQuery, invocation: FanoutInvocation): Promise<void> {
  const { options, context } = invocation
  const result = findMinFanout(query)
  const fanout = result.minFanout ?? query.nodes - 1
  const rows = listNearbyFanouts(fanout, query.nodes).map((k) => ({
    fanout: k,
    delivery: result.deliveryAt(k),
  }))
  const trials = await runRequestedTrials({ ...query, fanout }, query.rounds, invocation)
  if (options.json) {
    context.printJson(fanoutToJson(query, result, rows, trials))
    return
  }
  const { renderFanoutReport } = await import('../../../ui/screens/fanout/text/fanout-text.ts')
  const delivery = result.deliveryAt(fanout)
  const fraction = await findExactFraction({ ...query, fanout }, query.rounds)
  const report = { question: query, answer: result, rows, delivery, fraction, trials }
  context.print(...renderFanoutReport({ ...report, showsFormulas: options.formulas === true }, context.style))
}

async function solveRounds(query: MinRoundsQuery, invocation: FanoutInvocation): Promise<void> {
  const { options, context } = invocation
  const result = findMinRounds(query, query.maxRounds)
  const trials = await runRequestedTrials(
    query,
    result.minRounds ?? result.delivery.byRound.length - 1,
    invocation,
  )
  if (options.json) {
    context.printJson(roundsToJson(query, result, trials))
    return
  }
  const { renderRoundsReport } = await import('../../../ui/screens/fanout/text/rounds-text.ts')
  const report = { question: query, answer: result, trials, showsFormulas: options.formulas === true }
  context.print(...renderRoundsReport(report, context.style))
}

async function runRequestedTrials(
  { nodes, fanout, loss, crashed, model }: FanoutQuery & { fanout: number },
  rounds: RoundLimit,
  { options, context }: FanoutInvocation,
): Promise<MonteCarloResult | undefined> {
  if (options.trials === undefined) return undefined
  const { runMonteCarlo } = await import('../../../demos/monte-carlo.ts')
  const epidemic: EpidemicConfig = {
    nodes,
    fanout,
    loss,
    crashed,
    mode: model === 'forever' ? 'push' : 'once',
    rounds: rounds === 'inf' ? Number.POSITIVE_INFINITY : rounds,
  }
  return runMonteCarlo(epidemic, options.trials, options.seed ?? 1, context.signal)
}

/** Returns the probability as an exact fraction, for small clusters only. The import is lazy because mathjs loads slowly. */
async function findExactFraction(
  query: MinFanoutQuery & { fanout: number },
  rounds: RoundLimit,
): Promise<string | undefined> {
  if (query.nodes > 10 || query.model !== 'forever' || rounds === 'inf') return undefined
  const { computeExactFraction } = await import('../../../theory/fraction.ts')
  return computeExactFraction(query, rounds)
}

/** The JSON format calls the error bounds `promise`, and the one-sender bound's miss probability `independent`. */
function fanoutToJson(
  query: MinFanoutQuery,
  { minFanout, method }: MinFanoutResult,
  rows: { fanout: number; delivery: DeliveryStats }[],
  trials: MonteCarloResult | undefined,
) {
  const { nodes, target, rounds, loss, crashed, model } = query
  const errorBounds = getErrorBounds({ ...query, fanout: minFanout ?? nodes - 1 }, method, rounds)
  return {
    nodes,
    target,
    rounds,
    loss,
    crashed,
    model,
    method,
    promise: errorBounds ?? null,
    minFanout,
    table: rows.map(({ fanout, delivery: { reach, messages } }) => ({
      fanout,
      pAll: reach.pAll,
      pMiss: reach.pMiss,
      coverage: 1 - reach.missed / (nodes - crashed),
      messages,
      independent: computeIndependentMiss({ ...query, fanout }, rounds),
    })),
    ...(trials && { trials }),
  }
}

function roundsToJson(
  query: MinRoundsQuery,
  { minRounds, method, delivery }: MinRoundsResult,
  trials: MonteCarloResult | undefined,
) {
  const { nodes, target, fanout, loss, crashed, model } = query
  return {
    nodes,
    target,
    fanout,
    loss,
    crashed,
    model,
    method,
    promise: getErrorBounds(query, method, delivery.byRound.length - 1) ?? null,
    minRounds,
    table: delivery.byRound.map(({ pAll, pMiss, missed }, rounds) => ({
      rounds,
      pAll,
      pMiss,
      coverage: 1 - missed / (nodes - crashed),
      independent: computeIndependentMiss(query, rounds),
    })),
    ...(trials && { trials }),
  }
}
