import type { ComparisonResult, ComparisonTrialResult } from '../../../demos/compare/comparison.ts'
import { capitalize, formatDuration, formatFullList, formatMetric } from '../../../grading/checks/format.ts'
import type { RenderOptions } from '../render-options.ts'
import { wrapIndentedSimple } from '../simple-line.ts'
import { renderTable } from '../simple-table.ts'
import { renderSuggestedCommand } from '../suggested-command.ts'
import { renderCountChart } from './count-chart.ts'

type Head = ComparisonTrialResult['metrics'][number]

/** A comparison as text: what was asked of whom, then a table for each trial and who did best in it. */
export function renderComparison(
  { slug, title, question, seed, contenders, trials }: ComparisonResult,
  pen: RenderOptions,
): string[] {
  const { width, paint } = pen
  const names = contenders.map(({ name }) => name)
  const longest = Math.max(...names.map(({ length }) => length))
  return [
    paint('title', title),
    ...wrapIndentedSimple('', question, width),
    '',
    ...contenders.flatMap(({ name, what }) => wrapIndentedSimple(`  ${name.padEnd(longest)}  `, what, width)),
    ...trials.flatMap((trial) => ['', ...trialLines(trial, names, pen)]),
    '',
    ...wrapIndentedSimple('', legendOf(trials) + measured(seed), width).map((line) => paint('quiet', line)),
    ...renderSuggestedCommand('Other dice:', `npx workbench compare ${slug} --seed ${seed + 1}`, pen),
  ]
}

/** What the short headings mean, of those that are there. */
function legendOf(trials: ComparisonTrialResult[]): string {
  const ids = new Set(trials.flatMap(({ metrics }) => metrics.map(({ id }) => id)))
  return legends.flatMap(([id, text]) => (ids.has(id) ? [`${text} `] : [])).join('')
}

function trialLines(
  { title, metrics, rows, chart }: ComparisonTrialResult,
  names: string[],
  pen: RenderOptions,
): string[] {
  const { width, paint } = pen
  const head = ['', ...metrics.map(({ head: heading }) => heading)]
  const cells = rows.map((row, index) => [
    names[index] ?? '',
    ...row.map((value, column) => cell(value, metrics[column])),
  ])
  return [
    ...wrapIndentedSimple('', title, width),
    ...renderTable({ head, rows: cells, align: ['left'] }, width, paint),
    ...wrapIndentedSimple('  ', bestOf(metrics, rows, names), width),
    ...(chart === undefined ? [] : ['', ...renderCountChart(chart, names, pen)]),
  ]
}

function cell(value: number | null, head: Head | undefined): string {
  if (value === null) return never
  return head?.unit === 'ms' ? formatDuration(Math.round(value)) : formatMetric(value)
}

/** Another seed moves a figure by so much: what differs by less is called equal. */
const alike = 1.05

/** What tells losses: in all else who lost values is neither cheap nor fast. */
const ofLosses = ['valuesLost', 'copiesMissing']

/** "Fewest messages: tree. Soonest everywhere: flood." Where all are equal nobody is named. */
function bestOf(figures: Head[], rows: (number | null)[][], names: string[]): string {
  const losses = figures.findIndex(({ id }) => id === 'valuesLost')
  const losers = names.filter((_, index) => (rows[index]?.[losses] ?? 0) > 0)
  const sentences = figures.flatMap(({ winnerLabel, id }, column) => {
    const isOfLosses = ofLosses.includes(id)
    if (winnerLabel === undefined || (!isOfLosses && losers.length === names.length - 1)) return []
    const values = rows.map((row, index) =>
      losers.includes(names[index] ?? '') && !isOfLosses
        ? Number.POSITIVE_INFINITY
        : (row[column] ?? Number.POSITIVE_INFINITY),
    )
    const least = Math.min(...values)
    const winners = names.filter((_, index) => (values[index] ?? Number.POSITIVE_INFINITY) <= alike * least)
    if (winners.length === names.length || !Number.isFinite(least)) return []
    return [`${capitalize(winnerLabel)}: ${formatFullList(winners)}.`]
  })
  const isPassedOver =
    losers.length > 0 && figures.some(({ winnerLabel, id }) => winnerLabel && !ofLosses.includes(id))
  return [...sentences, ...(isPassedOver ? [passedOver(losers)] : [])].join(' ')
}

const legends = [
  ['medianMs', 'All know: the time of the middle value, the median.'],
  ['maxMs', 'Maximum: that of the slowest.'],
  ['valuesLost', 'Values lost: at the end somebody lacks them.'],
  ['copiesMissing', 'Copies missing: one for each node and value.'],
  ['equalAgainMs', 'Equal again: counted from the last value or the end of the fault.'],
] as const
const never = 'never'
const passedOver = (losers: string[]) =>
  `${capitalize(formatFullList(losers))} lost values, and so ${losers.length === 1 ? 'is' : 'are'} ranked in nothing else.`
const measured = (seed: number) => `Measured just now, all on the same requests and faults (seed ${seed}).`
