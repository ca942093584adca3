import { formatNumber, formatTime } from '../../common/format.ts'
import type { FuzzProgress, FuzzResult } from '../../grading/grade/fuzz.ts'
import type { FaultType } from '../../grading/grade/fuzz-coverage.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { renderSuggestedCommand } from '../format/suggested-command.ts'
import { padEnd, pluralize, wrap, wrapIndented } from '../format/text.ts'

const faultLabels: Record<FaultType, string> = {
  partition: 'Partitions',
  crash: 'Crashes',
  pause: 'Pauses',
  loss: 'Message loss',
  duplication: 'Duplication',
  reordering: 'Reordering',
  clockSkew: 'Clock skew',
}

export function formatFuzzProgress({ coverage, durationMs }: FuzzResult): string {
  return `${pluralize(coverage.runs, 'generated run')} passed in ${Math.floor(durationMs / 1000)} s`
}

/** The line that precedes the report of a failing run. */
export function renderFuzzFailure(
  { coverage, unfairRuns, failure }: FuzzResult,
  { width }: RenderOptions,
): string[] {
  const outcome = failure?.report.verdict === 'inconclusive' ? "didn't finish" : 'failed'
  return wrap(`Generated run ${formatNumber(coverage.runs + unfairRuns + 1)} ${outcome}.`, width)
}

/** What the search had found when it was interrupted. */
export function renderInterruptedFuzz(
  progress: FuzzProgress,
  nextCommand: string,
  style: RenderOptions,
): string[] {
  if (!progress.hasFailed) return renderFuzzSummary(progress, nextCommand, style)
  return [
    ...renderFuzzFailure(progress, style),
    ...wrap('Shrinking was interrupted. Repeat the command to see the failure.', style.width),
  ]
}

/** `nextCommand` repeats the search with different runs. */
export function renderFuzzSummary(result: FuzzResult, nextCommand: string, style: RenderOptions): string[] {
  const { paint, symbols, width } = style
  const { runs, minNodes, maxNodes, requests, messages, simulatedMs, longestPartitionMs, runsWithFault } =
    result.coverage
  const faultRows = Object.entries(faultLabels).flatMap(([type, label]) => {
    const count = runsWithFault[type as FaultType]
    const longest = type === 'partition' ? `; the longest lasted ${formatTime(longestPartitionMs)}` : ''
    return count === undefined ? [] : [[label, `in ${pluralize(count, 'run')}${longest}`] as const]
  })
  const rows = [
    [
      'Cluster size',
      minNodes === maxNodes ? pluralize(maxNodes, 'node') : `${minNodes} to ${maxNodes} nodes`,
    ],
    ['Simulated time', `${formatNumber(Math.round(simulatedMs / 1000))} s`],
    ['Traffic', `${pluralize(requests, 'client request')}, ${pluralize(messages, 'message')} between nodes`],
    ...faultRows,
    ...(result.unfairRuns > 0
      ? [['Ignored', `${pluralize(result.unfairRuns, 'run')} that our solution fails too`] as const]
      : []),
  ] as const
  return [
    ...wrapIndented(
      `${paint('good', symbols.passed)} `,
      paint('strong', `No failures in ${pluralize(runs, 'generated run')}`),
      width,
    ),
    '',
    ...rows.flatMap(([label, text]) => wrapIndented(`  ${paint('quiet', padEnd(label, 16))}`, text, width)),
    '',
    ...renderSuggestedCommand('Try different runs:', nextCommand, style),
  ]
}
