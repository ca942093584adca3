import { formatJson, formatPercent } from '../../../../common/format.ts'
import type { RenderOptions } from '../../../../render/format/render-options.ts'
import { renderTable } from '../../../../render/format/simple-table.ts'
import { renderSuggestedCommand } from '../../../../render/format/suggested-command.ts'
import {
  formatDuration,
  formatMetric,
  pluralize,
  sanitize,
  truncate,
  wrap,
  wrapIndented,
} from '../../../../render/format/text.ts'
import { renderExplanation } from '../../../../render/pictures/explanation/explanation.ts'
import { renderFatalError, renderUninjectedFaults } from '../../../../render/print/report-text.ts'
import { dataRaceVerdict, goLoopVerdict } from '../../../../render/wording/verdict-wording.ts'
import { explainDataRace } from '../../../../report/data-race.ts'
import { describeStackTrace } from '../../../../report/exit-context.ts'
import type { Explanation } from '../../../../report/explanation.ts'
import type { FailureDetails } from '../../../../report/failure-details.ts'
import type { UninjectedFaults } from '../../../../report/report.ts'
import type { Json } from '../../../../simulator/protocol/message.ts'
import type { TimedTrace } from '../../../../simulator/trace/trace.ts'
import { combineWithRaceCheck, type TestRaceCheck } from '../../workloads/race-check.ts'
import { describeRaceCheck, uncheckedRacesNote } from '../../workloads/race-outcome.ts'
import { describeSchemaViolation } from '../../workloads/reply-schema.ts'
import type { StricterCheck, TestResults } from '../../workloads/results.ts'
import type { TestSettings } from '../../workloads/settings.ts'
import type { TestWarning } from '../../workloads/warnings.ts'

type TestRunDetails = {
  settings: TestSettings
  fatalError: string | undefined
  /** Set if a Go loop left no verdict. */
  realTimeCommand?: string | undefined
  elapsedMs: number
  reason: FailureDetails | undefined
  explanation: Explanation | undefined
  lateMs: TimedTrace['lateMs'] | undefined
  uninjectedFaults: UninjectedFaults
  raceCheck?: TestRaceCheck | undefined
  /** False if more runs follow. */
  isFinal?: boolean
}

/** Renders test results using Maelstrom's field names. */
export function renderTestResults(
  results: TestResults,
  details: TestRunDetails,
  style: RenderOptions,
): string[] {
  const { settings, fatalError, elapsedMs, reason, explanation, lateMs, uninjectedFaults, raceCheck } =
    details
  const { width, paint, symbols } = style
  const { valid, workload, net, ops } = results
  const isValid = combineWithRaceCheck(valid, raceCheck) === true
  const isTruncated = valid === 'unknown' && fatalError !== undefined && !results.overload
  const heading = paint(
    isValid ? 'good' : 'bad',
    `${isValid ? symbols.passed : symbols.failed} ${settings.workload}`,
  )
  const { nodes, rate, timeLimitMs, seed } = settings
  const timing = lateMs
    ? `in real time, ${formatDuration(Math.round(elapsedMs))}; 99% of steps at most ${formatDuration(Math.ceil(lateMs.p99))} late`
    : `simulated in ${formatDuration(Math.round(elapsedMs))}`
  const requests = pluralize(rate, 'request')
  const configuration =
    `${pluralize(nodes, 'node')}, ${requests} a second for ${formatDuration(timeLimitMs)}, ` +
    `seed ${seed}; ${timing}`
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
  const race = raceCheck?.kind === 'race' ? explainDataRace(raceCheck.race, '') : undefined
  const summary = [
    `${heading} ${paint('strong', describeTestVerdict(results, details, isTruncated))}`,
    ...wrap(paint('quiet', configuration), width),
    ...renderUninjectedFaults(uninjectedFaults, style),
    ...(race ? ['', ...renderFatalError(race, style)] : []),
    ...(fatalError === undefined || fatalError === race?.fatalError
      ? []
      : ['', ...wrap(sanitize(fatalError), width)]),
    ...describeRaceOutcome(valid, details).flatMap((note) => ['', ...wrap(sanitize(note), width)]),
    ...(reason === undefined ? [] : ['', ...wrap(sanitize(reason.message), width)]),
    ...(explanation ? renderExplanation(explanation, style, { hasHeadline: false }) : []),
    ...renderTestNotes(results, reason, style),
  ]
  if (details.realTimeCommand) {
    const label = 'Test it in real time, without the sandbox:'
    return [...summary, '', ...renderSuggestedCommand(label, details.realTimeCommand, style)]
  }
  // Omit the statistics: without final reads, values still in flight would be listed as lost.
  if (fatalError !== undefined)
    return [...summary, ...(isTruncated && !lateMs ? ['', ...wrap(adviseOnTraffic(reason), width)] : [])]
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

function describeTestVerdict(
  { valid, overload }: TestResults,
  { raceCheck, reason, lateMs, realTimeCommand }: TestRunDetails,
  isTruncated: boolean,
): string {
  if (raceCheck?.kind === 'race') return dataRaceVerdict
  if (raceCheck?.kind === 'unfinished' && valid === true) return uncheckedVerdict
  if (realTimeCommand) return goLoopVerdict
  // In real time, a storm is found only after the run.
  if (lateMs && reason?.reason === 'message-loop') return stormVerdict
  return overload ? overloadVerdict : isTruncated ? truncatedVerdict : verdicts[`${valid}`]
}

function describeRaceOutcome(
  valid: TestResults['valid'],
  { raceCheck, fatalError, isFinal }: TestRunDetails,
): string[] {
  if (raceCheck === undefined || fatalError !== undefined || isFinal === false) return []
  switch (raceCheck.kind) {
    case 'unchecked':
      return valid === true ? [uncheckedRacesNote] : []
    case 'race':
      return [
        `The race came from a separate run, with requests in bursts. The test below ${runOutcomes[`${valid}`]}.`,
      ]
    case 'no-race':
    case 'unfinished':
      return [describeRaceCheck(raceCheck)]
  }
}

function adviseOnTraffic(failure: FailureDetails | undefined): string {
  if (failure?.reason !== 'message-loop') return slowDownHint
  const cause =
    failure.value === undefined
      ? "every message causes another. End the exchange: don't reply to a reply, and don't send what a peer already has."
      : `known values, such as ${failure.value}, are forwarded again. Forward a value only if it isn't in a set of seen values.`
  return `Likely cause: ${cause} ${slowDownHint}`
}

const runOutcomes = { true: 'is valid', false: 'is invalid too', unknown: 'has no verdict' }

const uncheckedVerdict = "No verdict: the test is valid, but races weren't checked."
const overloadVerdict = 'No verdict: this machine was overloaded.'
const stormVerdict = 'No verdict: the traffic never stopped.'
const truncatedVerdict = 'No verdict: the run was stopped early.'
const slowDownHint =
  'If your nodes are meant to send this much, slow them down with a higher --latency or with --real, ' +
  'or lower --time-limit, --rate or --node-count.'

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
  return formatJson(value)
}

/** Renders the paragraphs that qualify a test's verdict. */
function renderTestNotes(
  results: TestResults,
  reason: FailureDetails | undefined,
  { width, paint }: RenderOptions,
): string[] {
  const { overload, stricterThanMaelstrom } = results
  // Don't repeat a problem that has just been explained.
  const warnings = results.warnings.filter(({ kind }) => kind !== reason?.reason)
  return [
    ...(overload ? [describeOverload(overload)] : []),
    ...stricterThanMaelstrom.map(
      (check) => `The workbench is stricter here: Maelstrom doesn't check for ${stricterChecks[check]}.`,
    ),
    ...warnings.map((warning) => `${paint('strong', 'Warning:')} ${sanitize(describeWarning(warning))}`),
  ].flatMap((paragraph) => ['', ...wrap(paragraph, width)])
}

const stricterChecks: Record<StricterCheck, string> = {
  phantoms: 'values that no client wrote (phantoms)',
  duplicates: 'values that appear twice in a read (duplicates)',
  src: 'messages whose "src" names another node or a client',
}

function describeOverload({ stallMs, starvation }: NonNullable<TestResults['overload']>): string {
  const stall = formatDuration(Math.round(stallMs))
  const starved = `a node spent up to ${formatPercent(starvation)} of its time waiting for a CPU`
  return (
    `The longest stall was ${stall}, and ${starved}. That can make a correct program time out or miss values. ` +
    'Run the test again on an idle machine, or lower --node-count or --rate. ' +
    'If nothing else was running, your nodes do more work than this machine can handle.'
  )
}

function describeWarning(warning: TestWarning): string {
  switch (warning.kind) {
    case 'stack-trace':
      return describeStackTrace(warning)
    case 'duplicate-reply': {
      const extraReplies = pluralize(warning.count, 'extra reply', 'extra replies')
      return (
        `${warning.node} sent "${warning.type}" for a request that it had already replied to (${extraReplies} in total). ` +
        'Clients use only the first reply.'
      )
    }
    case 'malformed-reply': {
      const violation = describeSchemaViolation(warning.violation)
      const malformedReplies = pluralize(warning.count, 'malformed reply', 'malformed replies')
      return (
        `${warning.node}'s reply to "${warning.request}" is malformed: ${violation} (${malformedReplies} in total). ` +
        'As in Maelstrom, those requests count as indeterminate ("info").'
      )
    }
    case 'endless-traffic':
      return (
        'Traffic never died down. ' +
        `${formatDuration(warning.idleMs)} after the clients stopped, ` +
        `${warning.src} was still sending ${warning.dest} ` +
        `${formatMetric(warning.perSecond)} "${warning.type}" messages per second. ` +
        'Look for retries that continue after an ack, replies to replies, or values that are forwarded more than once.'
      )
  }
}
