import type { UninjectedFaults } from '../../../grading/report/report.ts'
import type { TestResults } from '../../../grading/workloads/results.ts'
import type { TestSettings } from '../../../grading/workloads/settings.ts'
import type { TestFailureReason } from '../../../grading/workloads/workload-result.ts'
import type { Json } from '../../../simulator/protocol/message.ts'
import type { TimedTrace } from '../../../simulator/trace/trace.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { renderTable } from '../../format/simple-table.ts'
import {
  formatDuration,
  formatMetric,
  pluralize,
  sanitize,
  truncate,
  wrap,
  wrapIndented,
} from '../../format/text.ts'
import { renderTestNotes } from '../workload/notes-text.ts'
import { renderSteps } from './check-text.ts'
import { renderUninjectedFaults } from './uninjected-faults.ts'

type TestRunDetails = {
  settings: TestSettings
  problem: string | undefined
  elapsedMs: number
  reason: TestFailureReason | undefined
  lateMs: TimedTrace['lateMs'] | undefined
  uninjectedFaults: UninjectedFaults
}

/** Renders test results using Maelstrom's field names. */
export function renderTestResults(
  results: TestResults,
  { settings, problem, elapsedMs, reason, lateMs, uninjectedFaults }: TestRunDetails,
  style: RenderOptions,
): string[] {
  const { width, paint, symbols } = style
  const { valid, workload, net, ops } = results
  const isValid = valid === true
  const isTruncated = valid === 'unknown' && problem !== undefined && !results.overload
  const heading = paint(
    isValid ? 'good' : 'bad',
    `${isValid ? symbols.passed : symbols.failed} ${settings.workload}`,
  )
  const { nodes, rate, timeLimitMs, seed } = settings
  const timing = lateMs
    ? `in real time, ${formatDuration(Math.round(elapsedMs))}; 99% of steps at most ${formatDuration(Math.ceil(lateMs.p99))} late`
    : `simulated in ${formatDuration(Math.round(elapsedMs))}`
  const configuration = `${pluralize(nodes, 'node')}, ${pluralize(rate, 'request')} a second for ${formatDuration(timeLimitMs)}, seed ${seed}; ${timing}`
  const { valid: _, ...statistics } = workload
  const entries = Object.entries(statistics).map(
    ([name, value]) => [toKebabCase(name), formatStatistic(value)] as const,
  )
  const nameWidth = Math.max(...entries.map(([name]) => name.length))
  const columns = ['all', 'clients', 'servers'] as const
  const rows = (['sendCount', 'recvCount', 'msgCount', 'msgsPerOp'] as const).map((name) => [
    toKebabCase(name),
    ...columns.map((part) => formatMetric(net[part][name])),
  ])
  const counts = ['', ops.invoked, ops.ok, ops.failed, ops.indeterminate].map(String)
  const summary = [
    `${heading} ${paint('strong', results.overload ? overloadVerdict : isTruncated ? truncatedVerdict : verdicts[`${valid}`])}`,
    ...wrap(paint('quiet', configuration), width),
    ...renderUninjectedFaults(uninjectedFaults, style),
    ...(problem === undefined ? [] : ['', ...wrap(sanitize(problem), width)]),
    ...(reason === undefined ? [] : ['', ...wrap(sanitize(reason.message), width)]),
    ...renderSteps(reason?.steps ?? [], width),
    ...renderTestNotes(results, reason, style),
  ]
  // Omit the statistics: without final reads, values still in flight would be listed as lost.
  if (problem !== undefined)
    return [...summary, ...(isTruncated && !lateMs ? ['', ...wrap(slowDownHint, width)] : [])]
  return [
    ...summary,
    ...(results.availability?.valid === false
      ? [
          '',
          ...wrap(`Only ${ops.ok} of ${ops.invoked} requests succeeded: too few for --availability.`, width),
        ]
      : []),
    '',
    ...entries.flatMap(([name, value]) => {
      const label = `  ${name.padEnd(nameWidth)}  `
      // Truncate long value lists, but show every quantile.
      return name.endsWith('latencies')
        ? wrapIndented(label, value, width).map((line) => line.replaceAll(nbsp, ' '))
        : truncate(label + value, width, symbols.ellipsis)
    }),
    '',
    ...renderTable({ head: ['net', ...columns], rows, align: ['left'] }, width, paint),
    '',
    ...renderTable(
      { head: ['ops', 'count', 'ok', 'fail', 'info'], rows: [counts], align: ['left'] },
      width,
      paint,
    ),
  ]
}

const overloadVerdict = 'No verdict: this machine was overloaded.'
const truncatedVerdict = 'No verdict: the run was stopped early.'
const slowDownHint =
  'If your nodes are meant to send this much, slow them down with a higher --latency or with --real, or lower --time-limit, --rate or --node-count.'

const verdicts = {
  true: 'Everything looks good.',
  false: 'Analysis invalid.',
  unknown: 'Too few requests succeeded to reach a verdict.',
}

const toKebabCase = (name: string) => name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)

/** Keeps a quantile on one line. */
const nbsp = '\u00a0'

function formatStatistic(value: Json | undefined): string {
  // Sort the quantiles, because JavaScript lists the integer keys 0 and 1 first.
  if (typeof value === 'object' && value !== null && '0.5' in value)
    return Object.entries(value)
      .sort(([a], [b]) => Number(a) - Number(b))
      .map(([quantile, ms]) => `${quantile}:${nbsp}${ms}${nbsp}ms`)
      .join(', ')
  if (typeof value === 'number') return formatMetric(value)
  return JSON.stringify(value)
}
