import { capitalize, formatFullList, formatMetric } from '../../common/format.ts'
import type { FanoutResults } from '../../demos/fanout/calculate.ts'
import type { SampledReach } from '../../demos/fanout/monte-carlo.ts'
import { computeIndependentMiss } from '../../theory/textbook.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { wrapSimple } from '../format/simple-line.ts'
import { renderTable } from '../format/simple-table.ts'
import { nameFanoutChart, renderFanoutChart } from './fanout-chart.ts'
import {
  formatInterval,
  formatPAll,
  formatProbability,
  formatSmallProbability,
  keepUncertain,
} from './format.ts'
import { renderRoundCurve } from './round-curve.ts'
import {
  describeAccuracy,
  describeAnswer,
  describeAssumptions,
  describeOmissions,
  describePreset,
  describeShortfall,
  describeTime,
  describeTradeOff,
  describeTrials,
  suggestTrials,
} from './sentences.ts'

/**
 * The answer comes last, because a terminal shows the end of a long output. `fraction` is P(all) as an exact fraction,
 * if it's short enough to print.
 */
export function renderFanoutReport(
  results: FanoutResults,
  style: RenderOptions,
  fraction?: string,
): string[] {
  return joinSections(style, [
    wrapParagraphs(style, [
      describeAssumptions(results),
      describePreset(results),
      describeOmissions(results),
    ]),
    results.query.solve === 'rounds' ? renderRounds(results, style) : renderDetails(results, style),
    fraction === undefined ? '' : `P(all) with K = ${results.fanout} is exactly ${fraction}.`,
    describeTrials(results),
    describeTime(results),
    [...renderFanoutAnswer(results, style), ...wrapParagraphs(style, [suggestTrials(results)])],
  ])
}

export function renderFanoutAnswer(results: FanoutResults, style: RenderOptions): string[] {
  return [
    ...wrapSimple(describeAnswer(results), style.width).map((line) => style.paint('title', line)),
    ...wrapParagraphs(style, [describeShortfall(results), describeTradeOff(results)]),
  ]
}

function wrapParagraphs({ width }: RenderOptions, paragraphs: string[]): string[] {
  return paragraphs.filter((text) => text !== '').flatMap((text) => wrapSimple(text, width))
}

function renderChart(results: FanoutResults, style: RenderOptions): string[] {
  if (results.rows.length <= 1) return []
  const canvas = { ...style, width: Math.min(style.width, 64), height: 9 }
  return [
    ...wrapSimple(nameFanoutChart(results), style.width).map((line) => style.paint('strong', line)),
    ...renderFanoutChart(results, canvas),
  ]
}

/** For a narrow pane under the answer. */
export function renderSettingDetails(results: FanoutResults, style: RenderOptions): string[] {
  const { 'P(all)': _, ...cells } = formatReach(results.reach, results)
  const metrics = { ...cells, 'mean messages': formatMetric(Math.round(results.delivery.messages)) }
  return joinSections(style, [
    renderChart(results, style),
    [
      ...(results.rows.length > 1 ? [`With K = ${results.fanout}:`] : []),
      ...Object.entries(metrics).map(([label, value]) => `${capitalize(label)}: ${value}`),
      describeAccuracy(results),
    ].join('\n'),
    describeTime(results),
    describePreset(results),
    describeOmissions(results),
  ])
}

/** Wraps each paragraph, and puts a blank line between the sections that aren't empty. */
function joinSections(style: RenderOptions, sections: (string | string[])[]): string[] {
  return sections
    .map((section) => (typeof section === 'string' ? wrapParagraphs(style, section.split('\n')) : section))
    .filter((lines) => lines.length > 0)
    .flatMap((lines) => ['', ...lines])
    .slice(1)
}

/** The table of fanouts, and the textbook approximations if requested. */
export function renderDetails(results: FanoutResults, style: RenderOptions): string[] {
  const rows = results.rows.map(({ fanout, delivery: { reach, messages } }) => [
    `${fanout === results.fanout ? style.symbols.pointer : ' '} ${formatMetric(fanout)}`,
    formatMetric(Math.round(messages)),
    ...Object.values(formatReach(reach, { ...results, fanout })),
  ])
  const head = ['K', 'mean messages', ...Object.keys(formatReach(results.reach, results))]
  return joinSections(style, [
    [
      ...renderTable({ head, rows }, style.width, style.paint),
      ...wrapSimple(describeAccuracy(results), style.width),
    ],
    describeOneSenderFanout(results),
    renderEstimates(results, style),
    describeSamplingStrategies(results),
  ])
}

const maxRoundRows = 5

/** The rounds leading up to the answer. */
function renderRounds(results: FanoutResults, style: RenderOptions): string[] {
  const { query, delivery, isMet } = results
  const byRound = delivery.byRound.slice(0, Number(results.rounds) + 2)
  const alive = query.nodes - query.crashed
  const informed = byRound.map(({ missed }) => alive - missed)
  const rows = [...byRound.entries()]
    .slice(-maxRoundRows)
    .map(([rounds, reach]) => [
      `${isMet && rounds === results.rounds ? style.symbols.pointer : ' '} ${rounds}`,
      ...Object.values(formatReach(reach, { ...results, rounds })),
    ])
  const head = ['R', ...Object.keys(formatReach(results.reach, results))]
  return joinSections(style, [
    [
      ...renderTable({ head, rows }, style.width, style.paint),
      ...wrapSimple(describeAccuracy(results), style.width),
    ],
    query.showsFormulas ? oneSenderBound : '',
    renderRoundCurve(informed, alive, style),
  ])
}

/** A row's cells, by heading. A sample can't resolve a tiny P(some missed), so it shows its interval instead. */
function formatReach(reach: SampledReach, { query, fanout, rounds }: FanoutResults): Record<string, string> {
  const { pMiss, missed, interval } = reach
  const { nodes, crashed, target, showsFormulas } = query
  const bound = computeIndependentMiss({ ...query, fanout }, rounds)
  return {
    'P(all)': formatPAll(reach, target),
    ...(interval
      ? { '99% confidence interval': formatInterval(interval, target) }
      : { 'P(some missed)': formatSmallProbability(pMiss) }),
    coverage: formatProbability(keepUncertain(1 - missed / (nodes - crashed), missed), target),
    ...(showsFormulas && rounds !== 'inf' && { 'one-sender bound': formatSmallProbability(bound) }),
  }
}

const oneSenderBound =
  'The one-sender bound, (1 - K/(N-1))^R, is the probability that the first node alone misses a given peer. ' +
  'It ignores forwarding, message loss and crashes.'

/** The fanout you would get by mistaking the one-sender bound for P(some missed). */
function describeOneSenderFanout({ query: { target, nodes, showsFormulas }, rounds }: FanoutResults): string {
  if (!showsFormulas || rounds === 'inf' || nodes === 1) return ''
  // (1 − K ÷ (N − 1))^R ≤ 1 − target, solved for K.
  const fanout = Math.ceil((nodes - 1) * (1 - (1 - target) ** (1 / rounds)) - 1e-9)
  return `${oneSenderBound} It suggests K = ${formatMetric(Math.max(1, fanout))}.`
}

const roundSymbols =
  "A round starts with i informed nodes and w uninformed ones, and leaves w' uninformed. " +
  'q is the probability that one sender misses a given node in a round.'

/** Textbook approximations and their errors. */
function renderEstimates(
  { formulas, fanout, rounds, reach, query }: FanoutResults,
  { width, paint }: RenderOptions,
): string[] {
  const { target, loss, crashed } = query
  const estimates = formulas?.estimates ?? []
  if (estimates.length === 0) return []
  const rows = estimates.map(({ name, formula, pAll: estimate }) => [
    name,
    formula,
    formatProbability(keepUncertain(estimate, reach.pMiss), target),
    formatProbability(Math.abs(estimate - reach.pAll), target).replace('%', ''),
  ])
  const head = [`estimate for K = ${fanout}`, 'formula', 'P(all)', 'points off']
  const faultFree = estimates.filter(({ modelsFaults }) => !modelsFaults).map(({ name }) => name)
  const caveat = `Estimates that ignore message loss and crashes: ${formatFullList(faultFree)}.`
  return [
    ...renderTable({ head, rows, align: ['left', 'left'] }, width, paint),
    ...(rounds === 'inf' ? [] : wrapSimple(roundSymbols, width)),
    ...(loss > 0 || crashed > 0 ? wrapSimple(caveat, width) : []),
  ]
}

function describeSamplingStrategies({ formulas, reach, query }: FanoutResults): string {
  const parts = (formulas?.strategies ?? []).map(
    ({ name, pAll }) => `${name} ${formatProbability(keepUncertain(pAll, reach.pMiss), query.target)}`,
  )
  return parts.length === 0 ? '' : `P(all) by peer sampling strategy: ${parts.join(', ')}.`
}
