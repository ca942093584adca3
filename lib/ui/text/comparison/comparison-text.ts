import { capitalize, formatDuration, formatFullList, formatMetric } from '../../../common/format.ts'
import type {
  Comparison,
  ComparisonProgress,
  ComparisonResult,
  ComparisonTrialResult,
} from '../../../demos/compare/comparison.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrapIndentedSimple, wrapSimple } from '../../format/simple-line.ts'
import { renderTable } from '../../format/simple-table.ts'
import { renderSuggestedCommand } from '../../format/suggested-command.ts'
import { renderCountChart } from './count-chart.ts'
import { renderPaperTables } from './paper-tables.ts'

type Metric = ComparisonTrialResult['metrics'][number]

/** The question, and the designs that answer it. */
export function renderComparisonIntro(
  { title, question, contenders }: Omit<Comparison, 'trials'>,
  { width, paint }: RenderOptions,
): string[] {
  const nameWidth = Math.max(...contenders.map(({ name }) => name.length))
  return [
    paint('title', title),
    ...wrapSimple(question, width),
    '',
    ...contenders.flatMap(({ name, description }) =>
      wrapIndentedSimple(`  ${name.padEnd(nameWidth)}  `, description, width),
    ),
  ]
}

export function renderComparison(result: ComparisonResult, style: RenderOptions): string[] {
  const { slug, seed, paper } = result
  return [
    ...renderComparisonIntro(result, style),
    ...(paper ? renderPaperTables(result, paper, style) : renderTrials(result, style)),
    ...renderSuggestedCommand('Another seed:', `npx workbench compare ${slug} --seed ${seed + 1}`, style),
  ]
}

export function formatComparisonProgress({ finished, total }: ComparisonProgress): string {
  return `Finished ${finished} of ${total} runs.`
}

function renderTrials({ seed, contenders, trials }: ComparisonResult, style: RenderOptions): string[] {
  const names = contenders.map(({ name }) => name)
  return [
    ...trials.flatMap((trial) => ['', ...renderTrial(trial, names, style)]),
    '',
    ...wrapSimple(
      `${formatLegend(trials)}Measured just now, all on the same requests and faults (seed ${seed}).`,
      style.width,
    ).map((line) => style.paint('quiet', line)),
  ]
}

/** Explains the column headings in use. */
function formatLegend(trials: ComparisonTrialResult[]): string {
  const ids = new Set(trials.flatMap(({ metrics }) => metrics.map(({ id }) => id)))
  return legends.flatMap(([id, text]) => (ids.has(id) ? [`${text} `] : [])).join('')
}

function renderTrial(
  { title, metrics, rows, chart }: ComparisonTrialResult,
  names: string[],
  style: RenderOptions,
): string[] {
  const { width, paint } = style
  const head = ['', ...metrics.map(({ heading }) => heading)]
  const cells = rows.map((row, index) => [
    names[index] ?? '',
    ...row.map((value, column) => formatCell(value, metrics[column])),
  ])
  return [
    ...wrapSimple(title, width),
    ...renderTable({ head, rows: cells, align: ['left'] }, width, paint),
    ...wrapIndentedSimple('  ', describeWinners(metrics, rows, names), width),
    ...(chart === undefined ? [] : ['', ...renderCountChart(chart, names, style)]),
  ]
}

function formatCell(value: number | null, metric: Metric | undefined): string {
  if (value === null) return 'never'
  return metric?.unit === 'ms' ? formatDuration(Math.round(value)) : formatMetric(value)
}

/** Results within 5% count as a tie, because they vary that much between seeds. */
const tieRatio = 1.05

/** A contender that lost values is ranked only on these metrics. */
const lossMetrics = ['valuesLost', 'copiesMissing']

/** For example, "Fewest messages: tree." Skips metrics on which all contenders tie. */
function describeWinners(metrics: Metric[], rows: (number | null)[][], names: string[]): string {
  const lossColumn = metrics.findIndex(({ id }) => id === 'valuesLost')
  const hasLostValues = (row: (number | null)[] = []) => (row[lossColumn] ?? 0) > 0
  const disqualified = names.filter((_, index) => hasLostValues(rows[index]))
  const sentences = metrics.flatMap(({ winnerLabel, id }, column) => {
    const isLossMetric = lossMetrics.includes(id)
    if (winnerLabel === undefined || (!isLossMetric && disqualified.length === names.length - 1)) return []
    const values = rows.map((row) =>
      !isLossMetric && hasLostValues(row) ? Infinity : (row[column] ?? Infinity),
    )
    const best = Math.min(...values)
    const winners = names.filter((_, index) => (values[index] ?? Infinity) <= tieRatio * best)
    if (winners.length === names.length || !Number.isFinite(best)) return []
    return [`${capitalize(winnerLabel)}: ${formatFullList(winners)}.`]
  })
  const needsNote =
    disqualified.length > 0 && metrics.some(({ winnerLabel, id }) => winnerLabel && !lossMetrics.includes(id))
  return [...sentences, ...(needsNote ? [describeDisqualified(disqualified)] : [])].join(' ')
}

const legends = [
  ['medianMs', 'Latency: the median time for a value to reach every node.'],
  ['maxMs', 'Maximum: the time for the slowest value.'],
  ['valuesLost', 'Values lost: missing from some node at the end.'],
  ['copiesMissing', 'Copies missing: one for each node and value.'],
  ['equalAgainMs', 'Convergence: measured from the last value or the end of the fault.'],
] as const
const describeDisqualified = (disqualified: string[]) =>
  `${capitalize(formatFullList(disqualified))} lost values, and so ${disqualified.length === 1 ? 'is' : 'are'} excluded from the other rankings.`

export function renderComparisonList(
  comparisons: readonly Comparison[],
  { width, paint }: RenderOptions,
): string[] {
  return comparisons.flatMap(({ slug, title, question, contenders, trials, paper }, index) => [
    ...(index === 0 ? [] : ['']),
    ...wrapSimple(`${slug}: ${title}`, width).map((line) => paint('title', line)),
    ...wrapIndentedSimple('  ', question, width),
    ...wrapIndentedSimple('  ', formatSize(contenders.length, trials.length * (paper?.runs ?? 1)), width).map(
      (line) => paint('quiet', line),
    ),
  ])
}

const formatSize = (programs: number, runs: number) =>
  `${programs} programs, ${runs === 1 ? 'one run' : `${runs} runs`} each.`
