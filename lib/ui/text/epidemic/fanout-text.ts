import { formatMetric, pluralize } from '../../../grading/checks/format.ts'
import { type ErrorBounds, getErrorBounds } from '../../../theory/accuracy.ts'
import type { DeliveryStats, InfectionModel, RoundLimit } from '../../../theory/delivery.ts'
import type { GossipParams } from '../../../theory/gossip-params.ts'
import { computeReachWithSampling } from '../../../theory/peer-sampling.ts'
import {
  computeIndependentMiss,
  computeTextbookEstimates,
  type TextbookEstimate,
} from '../../../theory/textbook.ts'
import type { RenderOptions } from '../render-options.ts'
import { wrapIndentedSimple } from '../simple-line.ts'
import { renderTable } from '../simple-table.ts'
import { formatClusterSize, formatLossClause } from './cluster-text.ts'
import { formatProbability, formatProbabilityDelta, formatSmallProbability } from './probability.ts'
import { renderRoundCurve } from './round-curve.ts'

/** What was asked about, whatever the fanout. */
export type FanoutAssumptions = Omit<GossipParams, 'fanout'> & { model: InfectionModel; rounds: RoundLimit }

/** A share of simulated runs. */
export type TrialSummary = { trials: number; delivered: number; share: number; low: number; high: number }

type FanoutReport = {
  question: FanoutAssumptions & { target: number }
  answer: { minFanout: number | null; method: 'exact' | 'hybrid' }
  /** The fanouts to show. */
  rows: { fanout: number; delivery: DeliveryStats }[]
  /** By the least fanout that does it, or by the largest there is. */
  delivery: DeliveryStats
  /** Its P(all), where that is a fraction that can be read. */
  fraction: string | undefined
  trials: TrialSummary | undefined
}

/** The smallest fanout, and all that goes with it. */
export function renderFanoutReport(result: FanoutReport, pen: RenderOptions): string[] {
  const { question, answer, rows, delivery, fraction, trials } = result
  const { nodes, crashed, rounds, model, target } = question
  const fanout = answer.minFanout ?? nodes - 1
  const { pAll } = delivery.reach
  const spread = { ...question, fanout }
  const verdict = answer.minFanout === null ? notEnough(target, fanout) : enough(target, fanout)
  return [
    ...wrapIndentedSimple('', settingText(question), pen.width),
    ...wrapIndentedSimple('', verdict, pen.width).map((line) => pen.paint('title', line)),
    ...textbookVerdict(question, pen),
    '',
    ...fanoutTable(rows, answer.minFanout, question, pen),
    ...(fraction === undefined ? [] : ['', `P(all) with K = ${fanout} is exactly ${fraction}.`]),
    ...renderTrialSummary(trials, pAll, pen),
    ...(rounds === 'inf' ? [] : ['', ...renderInformedCurve(delivery, nodes - crashed, pen)]),
    ...between(formulaTable(computeTextbookEstimates(spread, model, rounds), pAll, pen)),
    ...between(samplingLines(spread, model, rounds, pen)),
    ...between(
      wrapIndentedSimple(
        '',
        describeAccuracy(answer.method, getErrorBounds(spread, answer.method, rounds)),
        pen.width,
      ),
    ),
  ]
}

/** What comes of taking the formula of the last column for the chance that anybody is missed. */
function textbookVerdict(
  { target, ...setting }: FanoutReport['question'],
  { width }: RenderOptions,
): string[] {
  const { rounds, nodes } = setting
  if (rounds === 'inf' || nodes === 1 || target === 1) return []
  // (1 − K ÷ (N − 1))^R ≤ 1 − target, solved for K.
  const fanout = Math.ceil((nodes - 1) * (1 - (1 - target) ** (1 / rounds)) - 1e-9)
  const ignored = setting.loss > 0 ? ` ${knowsNoLoss}` : ''
  return wrapIndentedSimple('', `${textbookAsks(Math.max(1, fanout))}${ignored}`, width)
}

function between(lines: string[]): string[] {
  return lines.length === 0 ? [] : ['', ...lines]
}

/** What was assumed, in one sentence. */
function settingText({ nodes, crashed, loss, model, rounds }: FanoutAssumptions): string {
  const until = rounds === 'inf' ? 'until nobody is left to send' : `for ${pluralize(rounds, 'round')}`
  const who = model === 'forever' ? everyRound : justOnce
  return `${formatClusterSize({ nodes, crashed })}; ${who} ${until}${formatLossClause(loss)}.`
}

/** The table over K. `chosen` is the row to look at. */
function fanoutTable(
  rows: FanoutReport['rows'],
  chosen: number | null,
  setting: FanoutAssumptions,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const alive = setting.nodes - setting.crashed
  const cells = rows.map(({ fanout, delivery: { reach, messages } }) => [
    `${fanout === chosen ? symbols.pointer : ' '} ${formatMetric(fanout)}`,
    formatProbability(reach.pAll),
    formatSmallProbability(reach.pMiss),
    formatProbability(1 - reach.missed / alive),
    formatMetric(Math.round(messages)),
    formatSmallProbability(computeIndependentMiss({ ...setting, fanout }, setting.rounds)),
  ])
  const head = ['K', 'P(all)', 'P(missed)', 'coverage', 'messages', '(1-K/(N-1))^R']
  return renderTable({ head, rows: cells }, width, paint)
}

/** A simulation beside the chance that was worked out. */
export function renderTrialSummary(
  trials: TrialSummary | undefined,
  pAll: number,
  { width }: RenderOptions,
): string[] {
  if (trials === undefined) return []
  const { delivered, trials: all, share, low, high } = trials
  const holds = pAll >= low && pAll <= high ? agrees : differs
  const measured = `${formatMetric(delivered)} of ${pluralize(all, 'simulated run')} informed everybody: ${formatProbability(share)}`
  return [
    '',
    ...wrapIndentedSimple(
      '',
      `${measured}, so P(all) is in ${formatProbability(low)} … ${formatProbability(high)} (Wilson, 99 %). ${holds}`,
      width,
    ),
  ]
}

/** What the formulas of textbooks give, and how far they are from the chance that was worked out. */
function formulaTable(formulas: TextbookEstimate[], pAll: number, { width, paint }: RenderOptions): string[] {
  if (formulas.length === 0) return []
  const rows = formulas.map(({ name, formula, pAll: says }) => [
    name,
    formula,
    formatProbability(says),
    formatProbabilityDelta(says - pAll),
  ])
  const head = ['often printed', 'formula', 'P(all)', 'error']
  return renderTable({ head, rows, align: ['left', 'left'] }, width, paint)
}

/** More nodes take longer, and differ less. */
const mostSampled = 200

/** The chances by how a sender picks. */
function samplingLines(
  spread: GossipParams,
  model: InfectionModel,
  rounds: RoundLimit,
  { width }: RenderOptions,
): string[] {
  if (model === 'once' || rounds === 'inf' || spread.nodes > mostSampled || spread.fanout < 2) return []
  const parts = samplings.map(
    ({ name, sampling }) => `${name} ${computeReachWithSampling(spread, rounds, sampling).toFixed(3)}`,
  )
  return wrapIndentedSimple('', `${samplingMatters} ${parts.join(', ')}.`, width)
}

/** The expected curve of informed nodes. */
export function renderInformedCurve(
  { byRound }: DeliveryStats,
  alive: number,
  { width, height = 8, paint, symbols }: RenderOptions & { height?: number },
): string[] {
  const informed = byRound.map(({ missed }) => alive - missed)
  const size = { width: Math.min(width, 72), height }
  return renderRoundCurve(informed, alive, { ...size, paint, symbols, caption: 'nodes informed, expected' })
}

/** How it was worked out, and how far that can be off. */
export function describeAccuracy(method: 'exact' | 'hybrid', promise: ErrorBounds): string {
  const how = method === 'exact' ? exactly : byHybrid
  if (promise === undefined) return `${how} ${noPromise}`
  return method === 'exact'
    ? `${how} P(missed) is right to a relative ${power(promise.pMiss)}.`
    : `${how} P(all) is right within ${power(promise.pAll)}, P(missed) to a relative ${power(promise.pMiss)}.`
}

/** "5e-6" */
function power(number: number): string {
  return Number(number.toPrecision(2)).toExponential()
}

const samplings = [
  { name: 'distinct others (meant above)', sampling: { distinct: true, self: false } },
  { name: 'with replacement', sampling: { distinct: false, self: false } },
  { name: 'distinct, itself included', sampling: { distinct: true, self: true } },
  { name: 'both', sampling: { distinct: false, self: true } },
]

const enough = (target: number, fanout: number) =>
  `The smallest K with P(everybody is informed) at least ${target} is ${fanout}.`
const notEnough = (target: number, fanout: number) =>
  `No K is enough for ${target}: not even all ${fanout} others reach it in this time.`
const textbookAsks = (fanout: number) =>
  `The textbook's (1-K/(N-1))^R, which is the chance that one node pushing alone misses one given node, asks for ${formatMetric(fanout)}.`
const agrees = 'It agrees.'
const differs = 'The chance worked out is outside, which happens to 1 of 100 right ones.'
const samplingMatters = 'P(all) by how a sender picks its K:'
const everyRound = 'every informed node sends to K distinct others in every round,'
const justOnce = 'a node sends to K distinct others, once, in the round after it learned,'
const exactly = 'Worked out exactly.'
const byHybrid = 'Worked out exactly while few are informed, by mean and variance after that.'
const noPromise = 'How far that can be off has been measured for fanouts up to 20 and 200 rounds only.'
const knowsNoLoss = 'It knows nothing of lost messages.'
