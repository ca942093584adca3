import type { TestResults } from '../../../grading/workloads/results.ts'
import type { TestSettings } from '../../../grading/workloads/settings.ts'
import type { TestFailureReason } from '../../../grading/workloads/workload-result.ts'
import type { Json } from '../../../simulator/protocol/message.ts'
import type { TimedTrace } from '../../../simulator/trace/trace.ts'
import type { RenderOptions } from '../render-options.ts'
import { renderTable } from '../simple-table.ts'
import { formatDuration, formatMetric, pluralize, sanitize, truncate, wrap, wrapIndented } from '../text.ts'

type TestRunDetails = {
  settings: TestSettings
  problem: string | undefined
  elapsedMs: number
  reason: TestFailureReason | undefined
  lateMs: TimedTrace['lateMs'] | undefined
}

/** The results of a test under the names that Maelstrom has for them. */
export function renderTestResults(
  results: TestResults,
  { settings, problem, elapsedMs, reason, lateMs }: TestRunDetails,
  pen: RenderOptions,
): string[] {
  const { width, paint, symbols } = pen
  const { valid, workload, net, ops } = results
  const isValid = valid === true
  const isCutOff = valid === 'unknown' && problem !== undefined
  const sign = paint(
    isValid ? 'good' : 'bad',
    `${isValid ? symbols.passed : symbols.failed} ${settings.workload}`,
  )
  const { nodes, rate, timeLimitMs, seed } = settings
  const how = lateMs
    ? `in real time, ${formatDuration(Math.round(elapsedMs))}; 99% of steps at most ${formatDuration(Math.ceil(lateMs.p99))} late`
    : `simulated in ${formatDuration(Math.round(elapsedMs))}`
  const setting = `${pluralize(nodes, 'node')}, ${pluralize(rate, 'request')} a second for ${formatDuration(timeLimitMs)}, seed ${seed}; ${how}`
  const { valid: _, ...counted } = workload
  const entries = Object.entries(counted).map(([name, value]) => [kebab(name), shown(value)] as const)
  const widest = Math.max(...entries.map(([name]) => name.length))
  const parts = ['all', 'clients', 'servers'] as const
  const rows = (['sendCount', 'recvCount', 'msgCount', 'msgsPerOp'] as const).map((name) => [
    kebab(name),
    ...parts.map((part) => formatMetric(net[part][name])),
  ])
  const story = [
    `${sign} ${paint('strong', isCutOff ? cutOff : verdicts[`${valid}`])}`,
    ...wrap(paint('quiet', setting), width),
    ...(problem === undefined ? [] : ['', ...wrap(sanitize(problem), width)]),
    ...(reason === undefined ? [] : ['', ...wrap(sanitize(reason.message), width)]),
    ...(reason?.chain ?? []).flatMap((step, index) =>
      wrapIndented(`  ${index + 1}. `, sanitize(step), width),
    ),
  ]
  // The last reads were never made, so values that were still on their way would be listed as lost.
  if (problem !== undefined) return [...story, ...(isCutOff && !lateMs ? ['', ...wrap(tryReal, width)] : [])]
  return [
    ...story,
    ...(results.availability?.valid === false
      ? [
          '',
          ...wrap(`Only ${ops.ok} of ${ops.invoked} requests succeeded: too few for --availability.`, width),
        ]
      : []),
    '',
    ...entries.flatMap(([name, value]) => {
      const head = `  ${name.padEnd(widest)}  `
      // A list of values can be endless, but every quantile counts.
      return name.endsWith('latencies')
        ? wrapIndented(head, value, width).map((line) => line.replaceAll(nbsp, ' '))
        : truncate(head + value, width, symbols.ellipsis)
    }),
    '',
    ...renderTable({ head: ['net', ...parts], rows, align: ['left'] }, width, paint),
    '',
    ...renderTable(
      {
        head: ['ops', 'count', 'ok', 'fail', 'info'],
        rows: [['', ops.invoked, ops.ok, ops.failed, ops.indeterminate].map(String)],
        align: ['left'],
      },
      width,
      paint,
    ),
  ]
}

const cutOff = 'No verdict: the run was cut off.'
const tryReal =
  'If your nodes are meant to send this much, slow them down with a higher --latency, or with --real.'

const verdicts = {
  true: 'Everything looks good.',
  false: 'Analysis invalid.',
  unknown: 'There was nothing to judge.',
}

/** "stableLatencies" as Maelstrom writes it: "stable-latencies". */
const kebab = (name: string) => name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)

/** Keeps a quantile on one line. */
const nbsp = '\u00a0'

function shown(value: Json | undefined): string {
  // Numbers as names would come first, whatever their order.
  if (typeof value === 'object' && value !== null && '0.5' in value)
    return Object.entries(value)
      .sort(([a], [b]) => Number(a) - Number(b))
      .map(([share, ms]) => `${share}:${nbsp}${ms}${nbsp}ms`)
      .join(', ')
  if (typeof value === 'number') return formatMetric(value)
  return JSON.stringify(value)
}
