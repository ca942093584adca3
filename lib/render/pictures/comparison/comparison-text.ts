import { averageSamples } from '../../../common/collections.ts'
import { formatDuration, formatMetric } from '../../../common/format.ts'
import type {
  Comparison,
  ComparisonProgress,
  ComparisonResult,
  ComparisonTrialResult,
} from '../../../demos/compare/comparison.ts'
import { countRuns } from '../../../demos/compare/comparison.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrapIndentedSimple, wrapSimple } from '../../format/simple-line.ts'
import { renderSuggestedCommand } from '../../format/suggested-command.ts'
import { renderBarTable } from './bar-table.ts'
import { renderCountChart } from './count-chart.ts'
import { renderDecision } from './decision.ts'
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

/** `answer` has the lines that answer a lesson's prediction. The decision comes last, because a terminal shows the end. */
export function renderComparison(
  result: ComparisonResult,
  style: RenderOptions,
  answer: string[] = [],
): string[] {
  const { slug, seed, paper } = result
  const runs = countRuns(result)
  const method = paper
    ? `Our values are means of ${runs} runs (seed ${seed}), with rough 95% confidence intervals.`
    : `Figures are means of ${runs} runs (seed ${seed}), with the same requests and faults.`
  return [
    ...renderComparisonIntro(result, style),
    ...(paper ? renderPaperTables(result, paper, style) : renderTrials(result, style)),
    ...renderNote([method], style),
    ...renderSuggestedCommand('Another seed:', `npx workbench compare ${slug} --seed ${seed + 1}`, style),
    ...answer,
    '',
    ...renderDecision(result, style),
  ]
}

export function formatComparisonProgress({ finished, total }: ComparisonProgress): string {
  return `Finished ${finished} of ${total} runs.`
}

function renderTrials({ contenders, trials }: ComparisonResult, style: RenderOptions): string[] {
  const names = contenders.map(({ name }) => name)
  const legends = [...new Set(trials.flatMap(({ metrics }) => metrics.flatMap(({ legend }) => legend ?? [])))]
  return [
    ...trials.flatMap((trial) => ['', ...renderTrial(trial, names, style)]),
    ...renderNote(legends, style),
  ]
}

function renderNote(sentences: string[], { width, paint }: RenderOptions): string[] {
  if (sentences.length === 0) return []
  return ['', ...wrapSimple(sentences.join(' '), width).map((line) => paint('quiet', line))]
}

function renderTrial(trial: ComparisonTrialResult, names: string[], style: RenderOptions): string[] {
  const { title, explanation, metrics, samples, chart } = trial
  const head = metrics.map(({ heading }) => heading)
  const rows = samples.map((row, index) => ({
    name: names[index] ?? '',
    cells: row.map((cell, column) => ({
      text: formatCell(cell, metrics[column]),
      value: averageSamples(cell),
    })),
  }))
  return [
    ...wrapSimple(title, style.width),
    ...renderBarTable({ head, rows }, style),
    ...(explanation ? wrapIndentedSimple('  ', explanation, style.width) : []),
    ...(chart === undefined
      ? []
      : [
          '',
          `  The first run, marked with each design's initial:`,
          ...renderCountChart(chart, names, style),
        ]),
  ]
}

function formatCell(samples: (number | null)[], metric: Metric | undefined): string {
  const mean = averageSamples(samples)
  if (mean !== null) return metric?.unit === 'ms' ? formatDuration(Math.round(mean)) : formatMetric(mean)
  const failures = samples.filter((sample) => sample === null).length
  return failures === samples.length ? 'never' : `never in ${failures} of ${samples.length}`
}

export function renderComparisonList(
  comparisons: readonly Comparison[],
  { width, paint }: RenderOptions,
): string[] {
  return comparisons.flatMap(({ slug, title, question, contenders, trials, paper }, index) => [
    ...(index === 0 ? [] : ['']),
    ...wrapSimple(`${slug}: ${title}`, width).map((line) => paint('title', line)),
    ...wrapIndentedSimple('  ', question, width),
    ...wrapIndentedSimple(
      '  ',
      formatSize(contenders.length, trials.length * countRuns({ paper })),
      width,
    ).map((line) => paint('quiet', line)),
  ])
}

const formatSize = (programs: number, runs: number) => `${programs} programs, ${runs} runs each.`
