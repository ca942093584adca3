import { formatMetric, formatPortion, pluralize } from '../../../../common/format.ts'
import { type ErrorBounds, getErrorBounds } from '../../../../theory/accuracy.ts'
import type { DeliveryStats, InfectionModel, RoundLimit } from '../../../../theory/delivery.ts'
import type { GossipParams } from '../../../../theory/exact/gossip-params.ts'
import { computeReachWithSampling } from '../../../../theory/exact/peer-sampling.ts'
import {
  computeIndependentMiss,
  computeTextbookEstimates,
  type TextbookEstimate,
} from '../../../../theory/textbook.ts'
import type { RenderOptions } from '../../../format/render-options.ts'
import { wrapSimple } from '../../../format/simple-line.ts'
import { renderTable } from '../../../format/simple-table.ts'
import { type FanoutRow, fanoutChartTitle, renderFanoutChart } from './fanout-chart.ts'
import {
  formatClusterSize,
  formatLossClause,
  formatProbability,
  formatProbabilityDelta,
  formatSmallProbability,
  keepUncertain,
} from './format.ts'

export type FanoutAssumptions = Omit<GossipParams, 'fanout'> & { model: InfectionModel; rounds: RoundLimit }

/** `share` is the fraction of trials that reached every node. `low` and `high` are its confidence interval. */
export type TrialSummary = { trials: number; delivered: number; share: number; low: number; high: number }

export type FanoutReport = {
  question: FanoutAssumptions & { target: number }
  answer: { minFanout: number | null; method: 'exact' | 'hybrid' }
  rows: FanoutRow[]
  /** Statistics for the minimum sufficient fanout, or for N - 1 if none is sufficient. */
  delivery: DeliveryStats
  /** P(all) as an exact fraction, if it's short enough to print. */
  fraction: string | undefined
  trials: TrialSummary | undefined
}

export function renderFanoutReport(report: FanoutReport, style: RenderOptions): string[] {
  const { question, answer, rows, delivery, fraction, trials } = report
  const { width, paint } = style
  const { minFanout } = answer
  const fanout = minFanout ?? question.nodes - 1
  const chart = renderFanoutChart(
    { rows, minFanout, target: question.target },
    { ...style, width: Math.min(width, 64), height: 11 },
  )
  return [
    ...wrapSimple(describeAnswer(report), width).map((line) => paint('title', line)),
    '',
    ...wrapSimple(describeAssumptions(question), width),
    ...(rows.length > 1 ? ['', paint('strong', fanoutChartTitle), ...chart] : []),
    ...(fraction === undefined ? [] : ['', `P(all) with K = ${fanout} is exactly ${fraction}.`]),
    ...renderTrialSummary(trials, delivery.reach.pAll, style),
    '',
    ...renderFormulas(report, fanout, style),
  ]
}

export function describeAnswer({ question, answer }: Pick<FanoutReport, 'question' | 'answer'>): string {
  const goal = `every ${question.crashed > 0 ? 'live ' : ''}node with probability ${question.target}`
  return answer.minFanout === null
    ? `No K reaches ${goal}, even when nodes send to all their peers.`
    : `K = ${answer.minFanout} is the smallest fanout that reaches ${goal}.`
}

/** Compares the computed probabilities with textbook approximations. `report.delivery` must be for `fanout`. */
export function renderFormulas(
  report: Omit<FanoutReport, 'fraction' | 'trials'>,
  fanout: number,
  style: RenderOptions,
): string[] {
  const { question, answer, delivery } = report
  const { model, rounds } = question
  const params = { ...question, fanout }
  const estimates = computeTextbookEstimates(params, model, rounds)
  const accuracy = describeAccuracy(answer.method, getErrorBounds(params, answer.method, rounds))
  const sections = [
    renderTextbookFanout(question, style),
    renderFormulaTable(estimates, fanout, delivery.reach.pAll, style),
    renderSamplingStrategies(params, model, rounds, style),
    wrapSimple(accuracy, style.width),
  ]
  return [
    ...renderFanoutTable(report, fanout, style),
    ...sections.flatMap((lines) => (lines.length === 0 ? [] : ['', ...lines])),
  ]
}

/** The fanout you would get by mistaking the textbook formula for the probability that any node is missed. */
function renderTextbookFanout(
  { target, ...assumptions }: FanoutReport['question'],
  { width }: RenderOptions,
): string[] {
  const { rounds, nodes } = assumptions
  if (rounds === 'inf' || nodes === 1 || target === 1) return []
  // (1 − K ÷ (N − 1))^R ≤ 1 − target, solved for K.
  const fanout = Math.ceil((nodes - 1) * (1 - (1 - target) ** (1 / rounds)) - 1e-9)
  const caveat = assumptions.loss > 0 ? ' It ignores message loss.' : ''
  const text = `The textbook's (1-K/(N-1))^R, the probability that a single sender misses a given node, suggests K = ${formatMetric(Math.max(1, fanout))}.`
  return wrapSimple(text + caveat, width)
}

export function describeAssumptions({ nodes, crashed, loss, model, rounds }: FanoutAssumptions): string {
  const until = rounds === 'inf' ? 'until no senders remain' : `for ${pluralize(rounds, 'round')}`
  const rule =
    model === 'forever'
      ? 'every informed node sends to K distinct peers in every round,'
      : 'a node sends to K distinct peers once, in the round after it is informed,'
  return `${formatClusterSize({ nodes, crashed })}; ${rule} ${until}${formatLossClause(loss)}.`
}

/** One row per fanout, with a pointer at `chosen`. */
function renderFanoutTable(
  { rows, question: assumptions }: Pick<FanoutReport, 'rows' | 'question'>,
  chosen: number,
  { width, paint, symbols }: RenderOptions,
): string[] {
  const alive = assumptions.nodes - assumptions.crashed
  const cells = rows.map(({ fanout, delivery: { reach, messages } }) => [
    `${fanout === chosen ? symbols.pointer : ' '} ${formatMetric(fanout)}`,
    formatProbability(keepUncertain(reach.pAll, reach.pMiss)),
    formatSmallProbability(reach.pMiss),
    formatProbability(keepUncertain(1 - reach.missed / alive, reach.missed)),
    formatMetric(Math.round(messages)),
    formatSmallProbability(computeIndependentMiss({ ...assumptions, fanout }, assumptions.rounds)),
  ])
  const head = ['K', 'P(all)', 'P(missed)', 'coverage', 'messages', '(1-K/(N-1))^R']
  return renderTable({ head, rows: cells }, width, paint)
}

/** Compares the simulation with the computed probability. */
export function renderTrialSummary(
  trials: TrialSummary | undefined,
  pAll: number,
  { width }: RenderOptions,
): string[] {
  if (trials === undefined) return []
  const { delivered, trials: total, share, low, high } = trials
  const verdict =
    pAll >= low && pAll <= high
      ? 'It agrees.'
      : 'The computed probability is outside this interval, which happens by chance 1 time in 100.'
  const measured = `${formatMetric(delivered)} of ${pluralize(total, 'simulated run')} informed every node: ${formatProbability(share)}`
  return [
    '',
    ...wrapSimple(
      `${measured}, so P(all) is in ${formatProbability(low)} … ${formatProbability(high)} (Wilson, 99 %). ${verdict}`,
      width,
    ),
  ]
}

/** Textbook approximations and their errors. */
function renderFormulaTable(
  formulas: TextbookEstimate[],
  fanout: number,
  pAll: number,
  { width, paint }: RenderOptions,
): string[] {
  if (formulas.length === 0) return []
  const rows = formulas.map(({ name, formula, pAll: estimate }) => [
    name,
    formula,
    formatProbability(estimate),
    formatProbabilityDelta(estimate - pAll),
  ])
  const head = [`estimate for K = ${fanout}`, 'formula', 'P(all)', 'error']
  return renderTable({ head, rows, align: ['left', 'left'] }, width, paint)
}

/** Larger clusters are slow to compute, and the sampling strategies barely differ there. */
const maxSamplingNodes = 200

/** P(all) under each peer sampling strategy. */
function renderSamplingStrategies(
  params: GossipParams,
  model: InfectionModel,
  rounds: RoundLimit,
  { width }: RenderOptions,
): string[] {
  if (model === 'once' || rounds === 'inf' || params.nodes > maxSamplingNodes || params.fanout < 2) return []
  const parts = strategies.map(
    ({ name, sampling }) =>
      `${name} ${formatPortion(computeReachWithSampling(params, rounds, sampling), 1, 3)}`,
  )
  return wrapSimple(`P(all) by peer sampling strategy: ${parts.join(', ')}.`, width)
}

export function describeAccuracy(method: 'exact' | 'hybrid', bounds: ErrorBounds): string {
  const description =
    method === 'exact'
      ? 'Computed exactly.'
      : 'Computed exactly while few nodes are informed, then approximated by mean and variance.'
  if (bounds === undefined)
    return `${description} The error has been measured for fanouts up to 20 and 200 rounds only.`
  return method === 'exact'
    ? `${description} P(missed) is accurate to a relative ${formatExponential(bounds.pMiss)}.`
    : `${description} P(all) is accurate within ${formatExponential(bounds.pAll)}, P(missed) to a relative ${formatExponential(bounds.pMiss)}.`
}

/** "5e-6" */
function formatExponential(number: number): string {
  return Number(number.toPrecision(2)).toExponential()
}

const strategies = [
  { name: 'distinct peers (used above)', sampling: { distinct: true, includesSelf: false } },
  { name: 'with replacement', sampling: { distinct: false, includesSelf: false } },
  { name: 'including self', sampling: { distinct: true, includesSelf: true } },
  { name: 'both', sampling: { distinct: false, includesSelf: true } },
]
