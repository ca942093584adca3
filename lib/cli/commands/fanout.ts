import { getErrorBounds } from '../../theory/accuracy.ts'
import type { DeliveryStats, RoundLimit } from '../../theory/delivery.ts'
import type { EpidemicConfig } from '../../theory/epidemic/epidemic.ts'
import { findMinFanout, type MinFanoutResult } from '../../theory/minimum-fanout.ts'
import { findMinRounds, type MinRoundsResult } from '../../theory/minimum-rounds.ts'
import { computeReachCurves } from '../../theory/reach-curves.ts'
import { computeIndependentMiss } from '../../theory/textbook.ts'
import type { Invocation } from '../command.ts'
import { describeAssumedDefaults, type FanoutQuery, parseFanoutQuery } from '../fanout-query.ts'
import type { MonteCarloResult } from '../monte-carlo.ts'

type ForFanout = Extract<FanoutQuery, { solve: 'fanout' }>
type ForRounds = Extract<FanoutQuery, { solve: 'rounds' }>

export async function run(call: Invocation): Promise<number> {
  const { guess } = call.options
  if (guess !== undefined) {
    const { renderFanoutQuiz } = await import('../../ui/text/epidemic/fanout-quiz.ts')
    call.context.print(...renderFanoutQuiz(computeReachCurves(), guess, call.context.style))
    return 0
  }
  const question = parseFanoutQuery(call.options)
  const open = describeAssumedDefaults(call.options)
  if (open !== undefined) call.context.notify(open)
  if (question.solve === 'rounds') await solveRounds(question, call)
  else await solveFanout(question, call)
  return 0
}

async function solveFanout(question: ForFanout, call: Invocation): Promise<void> {
  const { options, context } = call
  const answer = findMinFanout(question)
  const fanout = answer.minFanout ?? question.nodes - 1
  const rows = rowsAround(fanout, question.nodes).map((k) => ({ fanout: k, delivery: answer.deliveryAt(k) }))
  const trials = await trialsOf({ ...question, fanout }, question.rounds, call)
  if (options.json) {
    context.print(JSON.stringify(jsonFanout(question, answer, rows, trials), null, 2))
    return
  }
  const { renderFanoutReport } = await import('../../ui/text/epidemic/fanout-text.ts')
  const delivery = answer.deliveryAt(fanout)
  const fraction = await fractionOf({ ...question, fanout }, question.rounds)
  context.print(...renderFanoutReport({ question, answer, rows, delivery, fraction, trials }, context.style))
}

async function solveRounds(question: ForRounds, call: Invocation): Promise<void> {
  const { options, context } = call
  const found = findMinRounds(question, question.maxRounds)
  const trials = await trialsOf(question, found.minRounds ?? found.delivery.byRound.length - 1, call)
  if (options.json) {
    context.print(JSON.stringify(jsonRounds(question, found, trials), null, 2))
    return
  }
  const { renderRoundsReport } = await import('../../ui/text/epidemic/rounds-text.ts')
  context.print(...renderRoundsReport({ question, found, trials }, context.style))
}

/** Two fanouts on either side. */
function rowsAround(fanout: number, nodes: number): number[] {
  const first = Math.max(Math.min(1, nodes - 1), fanout - 2)
  const last = Math.min(nodes - 1, fanout + 2)
  return Array.from({ length: last - first + 1 }, (_, index) => first + index)
}

async function trialsOf(
  { nodes, fanout, loss, crashed, model }: FanoutQuery & { fanout: number },
  rounds: RoundLimit,
  { options, context }: Invocation,
): Promise<MonteCarloResult | undefined> {
  if (options.trials === undefined) return undefined
  const { runMonteCarlo } = await import('../monte-carlo.ts')
  const epidemic: EpidemicConfig = {
    ...{ nodes, fanout, loss, crashed },
    mode: model === 'forever' ? 'push' : 'once',
    rounds: rounds === 'inf' ? Number.POSITIVE_INFINITY : rounds,
  }
  return runMonteCarlo(epidemic, options.trials, options.seed ?? 1, context)
}

/** For a few nodes and rounds the chance is a fraction that can be read. Bringing in the package takes a moment. */
async function fractionOf(
  question: ForFanout & { fanout: number },
  rounds: RoundLimit,
): Promise<string | undefined> {
  if (question.nodes > 10 || question.model !== 'forever' || rounds === 'inf') return undefined
  const { computeExactFraction } = await import('../../theory/fraction.ts')
  return computeExactFraction(question, rounds)
}

function jsonFanout(
  question: ForFanout,
  { minFanout, method }: MinFanoutResult,
  rows: { fanout: number; delivery: DeliveryStats }[],
  trials: MonteCarloResult | undefined,
) {
  const { nodes, target, rounds, loss, crashed, model } = question
  const promise = getErrorBounds({ ...question, fanout: minFanout ?? nodes - 1 }, method, rounds)
  return {
    ...{ nodes, target, rounds, loss, crashed, model, method, promise: promise ?? null, minFanout },
    table: rows.map(({ fanout, delivery: { reach, messages } }) => ({
      fanout,
      pAll: reach.pAll,
      pMiss: reach.pMiss,
      coverage: 1 - reach.missed / (nodes - crashed),
      messages,
      independent: computeIndependentMiss({ ...question, fanout }, rounds),
    })),
    ...(trials && { trials }),
  }
}

function jsonRounds(
  question: ForRounds,
  { minRounds, method, delivery }: MinRoundsResult,
  trials: MonteCarloResult | undefined,
) {
  const { nodes, target, fanout, loss, crashed, model } = question
  return {
    ...{ nodes, target, fanout, loss, crashed, model, method },
    ...{ promise: getErrorBounds(question, method, delivery.byRound.length - 1) ?? null, minRounds },
    table: delivery.byRound.map(({ pAll, pMiss, missed }, rounds) => ({
      ...{ rounds, pAll, pMiss, coverage: 1 - missed / (nodes - crashed) },
      independent: computeIndependentMiss(question, rounds),
    })),
    ...(trials && { trials }),
  }
}
