import type { BenchmarkCell, BenchmarkResult } from '../../../grading/grade/benchmark.ts'
import type { StoreMetrics } from '../../../simulator/trace/store-metrics.ts'
import type { Paint } from '../paint.ts'
import type { RenderOptions } from '../render-options.ts'
import { renderTable } from '../simple-table.ts'
import { formatDuration, formatMetric, padEnd, padStart, wrap } from '../text.ts'

/** Space for the fault, the replica count and the series glyph. */
const labelWidth = 17
const valueWidth = 8
const maxBarWidth = 20
/** The bars are omitted if they would be narrower than this. */
const minBarWidth = 5

/** Compares the learner's store with the reference across cluster sizes and faults. */
export function renderBenchmarkChart(
  { seed, cells }: BenchmarkResult,
  { width, paint }: RenderOptions,
): string[] {
  const barWidth = Math.min(
    maxBarWidth,
    Math.floor((width - labelWidth) / barMetrics.length) - valueWidth - 2,
  )
  return [
    ...wrap(`Your store and ours, in the same runs (seed ${seed})`, width).map((line) =>
      paint('strong', line),
    ),
    ...wrap(caption, width),
    '',
    ...(barWidth < minBarWidth ? [] : [...renderBars(cells, barWidth, paint), '']),
    ...renderTable({ head, rows: cells.flatMap(tableRows), align }, width, paint),
    '',
    ...wrap(legend, width),
    ...(cells.some(({ own: submission }) => submission === undefined)
      ? wrap('A missing result means that your store did not finish that run.', width)
      : []),
  ]
}

type BarMetric = {
  name: string
  select(metrics: StoreMetrics): number | undefined
  format(value: number): string
}

const barMetrics: BarMetric[] = [
  { name: 'median convergence', select: ({ convergenceMs }) => convergenceMs?.p50, format: formatDuration },
  { name: 'messages per write', select: ({ msgsPerWrite }) => msgsPerWrite, format: formatMetric },
]

function renderBars(cells: BenchmarkCell[], barWidth: number, paint: Paint): string[] {
  const maxima = barMetrics.map(({ select }) =>
    Math.max(
      ...cells
        .flatMap(({ own: submission, reference }) => [submission && select(submission), select(reference)])
        .map((value) => value ?? 0),
    ),
  )
  const line = (label: string, glyph: string, metrics: StoreMetrics | undefined) =>
    label +
    barMetrics
      .map(({ select, format }, index) => {
        const value = metrics && select(metrics)
        const length = Math.round(((value ?? 0) / (maxima[index] || 1)) * barWidth)
        const text = value === undefined ? placeholder : format(value)
        return `|${padEnd(glyph.repeat(length), barWidth)}${padStart(text, valueWidth)} `
      })
      .join('')
      .trimEnd()
  const headings = barMetrics.map(({ name }) => padEnd(` ${name}`, barWidth + valueWidth + 2)).join('')
  return [
    paint('strong', `${' '.repeat(labelWidth)}${headings}`.trimEnd()),
    ...cells.flatMap(({ replicas, fault, own: submission, reference }) => [
      line(`${padEnd(fault, 10)}${padStart(String(replicas), 3)} ${glyphs.own}  `, glyphs.own, submission),
      line(`${' '.repeat(14)}${glyphs.reference}  `, glyphs.reference, reference),
    ]),
  ]
}

const head = ['fault', 'nodes', '', 'median', 'p95', 'max', 'msgs', 'bytes', 'stale']
const align = ['left', 'right', 'left'] as const

function tableRows({ fault, replicas, own: submission, reference }: BenchmarkCell): string[][] {
  const row = (owner: string, metrics: StoreMetrics) => {
    const { convergenceMs: times, unconverged, msgsPerWrite, bytesPerWrite, reads, staleReads } = metrics
    const formatMs = (ms: number | undefined) => (ms === undefined ? placeholder : formatDuration(ms))
    return [
      fault,
      String(replicas),
      owner,
      formatMs(times?.p50),
      formatMs(times?.p95),
      unconverged > 0 ? `never (${unconverged})` : formatMs(times?.max),
      formatMetric(msgsPerWrite),
      formatMetric(Math.round(bytesPerWrite)),
      `${staleReads}/${reads}`,
    ]
  }
  return [...(submission === undefined ? [] : [row('yours', submission)]), row('ours', reference)]
}

const glyphs = { own: '@', reference: 'o' }
const caption =
  'Time until every replica has a write (or a later write to the same key), and the messages it takes. @ is yours, o is ours. Shorter bars are better, but speed costs messages.'
const legend =
  'Times are convergence times; "never (2)" means that two writes never reached some replica. Messages and bytes are per write and count all traffic between nodes, including replies. A stale read returns a value older than the last acknowledged write.'
const placeholder = '-'
