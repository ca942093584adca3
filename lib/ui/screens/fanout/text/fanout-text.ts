import { formatFullList, formatMetric, pluralize } from '../../../../common/format.ts'
import { type ErrorBounds, getErrorBounds } from '../../../../theory/accuracy.ts'
import type { DeliveryStats, InfectionModel, RoundLimit } from '../../../../theory/delivery.ts'
import type { GossipParams } from '../../../../theory/exact/gossip-params.ts'
import { computeReachWithSampling } from '../../../../theory/exact/peer-sampling.ts'
import { computeIndependentMiss, computeTextbookEstimates } from '../../../../theory/textbook.ts'
import type { RenderOptions } from '../../../format/render-options.ts'
import { wrapSimple } from '../../../format/simple-line.ts'
import { renderTable } from '../../../format/simple-table.ts'
import { type FanoutRow, fanoutChartTitle, renderFanoutChart } from './fanout-chart.ts'
import { formatProbability, formatSmallProbability, keepUncertain } from './format.ts'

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
  showsFormulas: boolean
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
    ...renderTrialSummary(trials, delivery.reach.pAll, question.target, style),
    '',
    ...renderDetails(report, fanout, style),
  ]
}

export function describeAnswer({ question, answer }: Pick<FanoutReport, 'question' | 'answer'>): string {
  const goal = `every ${question.crashed > 0 ? 'live ' : ''}node with probability ${question.target}`
  return answer.minFanout === null
    ? `No K reaches ${goal}, even when nodes send to all their peers.`
    : `K = ${answer.minFanout} is the smallest fanout that reaches ${goal}.`
}

/** The table of fanouts, and the textbook approximations if requested. `report.delivery` must be for `fanout`. */
export function renderDetails(
  report: Omit<FanoutReport, 'fraction' | 'trials'>,
  fanout: number,
  style: RenderOptions,
): string[] {
  const { question, answer, delivery, showsFormulas } = report
  const { rounds } = question
  const params = { ...question, fanout }
  const hasBound = showsFormulas && rounds !== 'inf'
  const rows = report.rows.map(({ fanout: k, delivery: { reach, messages } }) => [
    `${k === fanout ? style.symbols.pointer : ' '} ${formatMetric(k)}`,
    formatMetric(Math.round(messages)),
    ...formatReachCells(reach, { ...question, fanout: k }, hasBound),
  ])
  const head = ['K', 'mean messages', ...getReachHeadings(hasBound)]
  const formulas = showsFormulas
    ? [
        renderOneSenderFanout(question, style),
        renderEstimates(params, delivery.reach.pAll, style),
        renderSamplingStrategies(params, style),
      ]
    : []
  const accuracy = describeAccuracy(answer.method, getErrorBounds(params, answer.method, rounds))
  return [
    ...renderTable({ head, rows }, style.width, style.paint),
    ...[...formulas, wrapSimple(accuracy, style.width)].flatMap((lines) =>
      lines.length === 0 ? [] : ['', ...lines],
    ),
  ]
}

type FanoutCase = FanoutReport['question'] & { fanout: number }

export const getReachHeadings = (hasBound: boolean) => [
  'P(all)',
  'P(some missed)',
  'coverage',
  ...(hasBound ? ['one-sender bound'] : []),
]

export function formatReachCells(
  { pAll, pMiss, missed }: DeliveryStats['reach'],
  params: FanoutCase,
  hasBound: boolean,
): string[] {
  const { nodes, crashed, rounds, target } = params
  return [
    formatProbability(keepUncertain(pAll, pMiss), target),
    formatSmallProbability(pMiss),
    formatProbability(keepUncertain(1 - missed / (nodes - crashed), missed), target),
    ...(hasBound ? [formatProbability(1 - computeIndependentMiss(params, rounds), target)] : []),
  ]
}

export const oneSenderBound =
  'The one-sender bound, 1 - (1 - K/(N-1))^R, is the probability that the first node alone reaches a given peer. It ignores forwarding, message loss and crashes.'

/** The fanout you would get by mistaking the one-sender bound for P(all). */
function renderOneSenderFanout(
  { target, rounds, nodes }: FanoutReport['question'],
  { width }: RenderOptions,
): string[] {
  if (rounds === 'inf' || nodes === 1) return []
  // (1 − K ÷ (N − 1))^R ≤ 1 − target, solved for K.
  const fanout = Math.ceil((nodes - 1) * (1 - (1 - target) ** (1 / rounds)) - 1e-9)
  return wrapSimple(`${oneSenderBound} It suggests K = ${formatMetric(Math.max(1, fanout))}.`, width)
}

export function describeAssumptions({ nodes, crashed, loss, model, rounds }: FanoutAssumptions): string {
  const until = rounds === 'inf' ? 'until no senders remain' : `for ${pluralize(rounds, 'round')}`
  const rule =
    model === 'forever'
      ? 'every informed node sends to K distinct peers in every round,'
      : 'a node sends to K distinct peers once, in the round after it is informed,'
  const crashes = crashed === 0 ? '' : `, ${formatMetric(crashed)} of them crashed`
  const losses = loss === 0 ? '' : `; each message is lost with probability ${loss}`
  return `${pluralize(nodes, 'node')}${crashes}; ${rule} ${until}${losses}.`
}

/** Compares the simulation with the computed probability. */
export function renderTrialSummary(
  trials: TrialSummary | undefined,
  pAll: number,
  target: number,
  { width }: RenderOptions,
): string[] {
  if (trials === undefined) return []
  const { delivered, trials: total, share, low, high } = trials
  const verdict =
    pAll >= low && pAll <= high
      ? 'It contains the computed probability.'
      : 'The computed probability is outside this interval, which happens by chance 1 time in 100.'
  const measured = `${formatMetric(delivered)} of ${pluralize(total, 'simulated run')} reached every node: ${formatProbability(share, target)}`
  const interval = `${formatProbability(low, target)} to ${formatProbability(high, target)}`
  return [
    '',
    ...wrapSimple(`${measured}. The 99% confidence interval (Wilson) is ${interval}. ${verdict}`, width),
  ]
}

/** Textbook approximations and their errors. */
function renderEstimates(params: FanoutCase, pAll: number, { width, paint }: RenderOptions): string[] {
  const { model, rounds, fanout, target, loss, crashed } = params
  const estimates = computeTextbookEstimates(params, model, rounds)
  if (estimates.length === 0) return []
  const rows = estimates.map(({ name, formula, pAll: estimate }) => [
    name,
    formula,
    formatProbability(estimate, target),
    formatProbability(Math.abs(estimate - pAll), target).replace('%', ''),
  ])
  const head = [`estimate for K = ${fanout}`, 'formula', 'P(all)', 'points off']
  const faultFree = estimates.filter(({ modelsFaults }) => !modelsFaults).map(({ name }) => name)
  const caveat = `Estimates that ignore message loss and crashes: ${formatFullList(faultFree)}.`
  return [
    ...renderTable({ head, rows, align: ['left', 'left'] }, width, paint),
    ...(loss > 0 || crashed > 0 ? wrapSimple(caveat, width) : []),
  ]
}

/** Larger clusters are slow to compute, and the sampling strategies barely differ there. */
const maxSamplingNodes = 200

/** P(all) under each peer sampling strategy. */
function renderSamplingStrategies(params: FanoutCase, { width }: RenderOptions): string[] {
  const { model, rounds, nodes, fanout, target } = params
  if (model === 'once' || rounds === 'inf' || nodes > maxSamplingNodes || fanout < 2) return []
  const parts = strategies.map(
    ({ name, sampling }) =>
      `${name} ${formatProbability(computeReachWithSampling(params, rounds, sampling), target)}`,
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
    ? `${description} P(some missed) is accurate to a relative ${formatExponential(bounds.pMiss)}.`
    : `${description} P(all) is accurate within ${formatExponential(bounds.pAll)}, P(some missed) to a relative ${formatExponential(bounds.pMiss)}.`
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
