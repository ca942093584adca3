import { pluralize } from '../../../grading/checks/format.ts'
import type { RumorMetric } from '../../../theory/epidemic/demers.ts'
import type { ComparedTable, PaperComparison } from '../../../theory/epidemic/paper-comparison.ts'
import { computeRumorResidue } from '../../../theory/residue.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrapSimple } from '../../format/simple-line.ts'
import { renderTable } from '../../format/simple-table.ts'
import type { Symbols } from '../../format/symbols.ts'

type Reproduction = {
  nodes: number
  runs: number
  /** The number of runs that we assume the paper averaged over. */
  assumedRuns: number
  confidence: number
  tables: ComparedTable[]
}

const labels: { [metric in RumorMetric]: string } = {
  residue: 's',
  traffic: 'm',
  maxDelay: 't_last',
  meanDelay: 't_ave',
}
const metrics = Object.keys(labels) as RumorMetric[]

/** Compares our results with the tables in Demers et al. and marks the discrepancies. */
export function renderDemersTables(reproduction: Reproduction, style: RenderOptions): string[] {
  const { confidence, tables } = reproduction
  const { width, paint, symbols } = style
  const percent = `${Math.round(confidence * 100)} %`
  const lines = tables.flatMap(({ direction, feedbackMode, stopRule, rows }, index) => [
    '',
    paint('title', `Table ${index + 1}: ${direction}, ${feedbackMode}, ${stopRule}`),
    ...renderTable(
      {
        head: ['k', '', ...rows.map(({ k }) => String(k))],
        rows: metrics.flatMap((metric) => [
          [labels[metric], 'paper', ...rows.map((row) => formatPaperCell(row[metric], symbols))],
          ['', 'ours', ...rows.map((row) => formatEstimate(row[metric].simulated, row[metric].halfWidth))],
          ['', '±', ...rows.map((row) => formatEstimate(row[metric].halfWidth, row[metric].halfWidth))],
        ]),
        align: ['left', 'left'],
      },
      width,
      paint,
    ),
  ])
  const cumulative = [1, 2, 3, 4, 5].map((k) => computeRumorResidue(k).toFixed(4)).join(', ')
  return [
    ...wrapSimple(formatHeading(reproduction, percent), width),
    ...lines,
    '',
    ...wrapSimple(formatConclusion(tables, symbols), width),
    ...wrapSimple(formatCounterNote(cumulative), width),
  ]
}

function formatPaperCell({ published, agrees }: PaperComparison, { failed, empty }: Symbols): string {
  if (agrees === null) return empty
  return agrees ? published : `${failed || 'no:'} ${published}`
}

/** Rounds to the precision that the confidence interval supports. */
function formatEstimate(value: number, halfWidth: number): string {
  if (value === 0 || halfWidth < 1e-4) return value.toExponential(1)
  return value.toFixed(Math.max(0, 1 - Math.floor(Math.log10(halfWidth))))
}

function formatConclusion(tables: Reproduction['tables'], { failed }: Symbols): string {
  const cells = tables.flatMap(({ rows }) =>
    rows.flatMap((row) => metrics.map((metric) => ({ metric, ...row[metric] }))),
  )
  const mismatchedMetrics = metrics.filter((metric) =>
    cells.some((cell) => cell.metric === metric && cell.agrees === false),
  )
  const mismatches = cells.filter(({ agrees }) => agrees === false).length
  const checked = cells.filter(({ agrees }) => agrees !== null).length
  if (mismatches === 0) return `All ${checked} values match the paper.`
  const names = mismatchedMetrics.map((metric) => labels[metric]).join(' and ')
  return `${checked - mismatches} of ${checked} values match. Those marked ${failed || 'no:'} do not: ${names}. ${mismatchedMetrics.join() === 'meanDelay' ? averageNote : ''}`.trim()
}

const formatHeading = ({ nodes, runs, assumedRuns }: Reproduction, percent: string) =>
  `Rumor mongering among ${pluralize(nodes, 'site')}: A. Demers et al., "Epidemic algorithms for replicated database maintenance", 1987, compared with our mean of ${pluralize(runs, 'run')} and its ${percent} interval. A published value matches if a mean of ${assumedRuns} runs could round to it.`
const averageNote =
  'The rules that reproduce every other value give a different t_ave. We do not know why; use ours.'
const formatCounterNote = (residues: string) =>
  `If the counter is cumulative instead, and only the first of several simultaneous calls counts as useful, s = e^(-(k+1)(1-s)): ${residues} for k = 1 to 5.`
