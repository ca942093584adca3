import type { CheckResult, Report, UninjectedFaults } from '../../report/report.ts'
import { describeFatalError, failedChecks, findLeadingCheck } from '../../report/report.ts'
import type { Tone } from '../format/paint.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { renderSuggestedCommand } from '../format/suggested-command.ts'
import { formatTable } from '../format/table.ts'
import {
  formatPath,
  joinParagraphs,
  measureWidth,
  padEnd,
  pluralize,
  sanitize,
  truncate,
  wrap,
  wrapIndented,
} from '../format/text.ts'
import { renderCause, renderExplanation, renderUnusualData } from '../pictures/explanation/explanation.ts'
import { renderSlip } from '../pictures/explanation/slip.ts'
import { renderGrowth } from '../pictures/growth.ts'
import { formatRunName } from '../wording/check-wording.ts'
import {
  formatExerciseCommand,
  formatMistakeCommand,
  formatRealTimeCommand,
  formatReplayCommand,
  realTimeLabel,
} from '../wording/commands.ts'
import { listMetrics } from '../wording/metrics.ts'
import { describeVerdict, getVerdictBadge } from '../wording/verdict-wording.ts'
import { type ReportRenderOptions, renderCheck, renderCheckRule, renderReproduction } from './check-text.ts'
import { renderFindings, renderNotes } from './debrief-text.ts'

/** The full report, with every check and diagnosis. */
export function renderReport(report: Report, style: ReportRenderOptions & { base: string }): string[] {
  return joinParagraphs([renderHeader(report, style), ...renderReportDetails(report, style)])
}

/** The graded file's path is shown relative to `base`. */
export function renderHeader(report: Report, style: RenderOptions & { base: string }): string[] {
  const file = wrap(style.paint('quiet', formatPath(sanitize(report.file), style.base)), style.width)
  return [...renderVerdict(report, style), ...file, ...renderRealTimeNote(report, style)]
}

export function renderRealTimeNote({ realTime }: Report, style: RenderOptions): string[] {
  if (realTime === undefined) return []
  const note =
    `Ran ${realTime.scenarios} of ${pluralize(realTime.of, 'scenario')} in real time, with one process per node. ` +
    'Results can vary between runs.'
  return [
    ...wrap(style.paint('quiet', note), style.width),
    ...renderUninjectedFaults(realTime.uninjectedFaults, style),
  ]
}

/** After a pass in real time, lists the runs that could still find a bug. */
export function renderOmittedRuns({ realTime, verdict, task }: Report, style: RenderOptions): string[] {
  if (verdict !== 'passed' || realTime?.omitted === undefined) return []
  const { titles, limits, generatedRuns } = realTime.omitted
  const generated = `${pluralize(generatedRuns, 'randomized run')}, with other cluster sizes and workloads.`
  const items = [
    ...titles,
    ...limits.map((limit) => `A run with ${limit}.`),
    ...(generatedRuns > 0 ? [generated] : []),
  ]
  if (items.length === 0) return []
  return [
    'Not tested:',
    ...items.flatMap((item) =>
      wrap(item, style.width - 2).map((line, index) => `${index === 0 ? '-' : ' '} ${line}`),
    ),
    ...renderSuggestedCommand(
      'These need the simulator, which runs JavaScript, TypeScript or Go source:',
      `npx workbench grade ${task} --file <source file>`,
      style,
    ),
  ]
}

/** For a program that has changed since it was graded. */
export function renderOutdatedVerdict(report: Report, style: RenderOptions): string[] {
  return [
    ...renderVerdict(report, style),
    ...renderSuggestedCommand(
      'Your program has changed since. Grade it again:',
      `npx workbench grade ${report.task}`,
      style,
    ),
  ]
}

/** The sections below the verdict: failures and diagnoses first, then the other checks and the metrics. */
export function renderReportDetails(report: Report, style: ReportRenderOptions): string[][] {
  const { explanation } = report
  const explained = report.explanation && findLeadingCheck(report)
  const failed = failedChecks(report)
  const sections = [
    explanation ? [] : renderUnusualData(report.mistakes[0], style),
    explanation ? [] : renderSlip(report.slip, style),
    explanation ? [] : renderFatalError(report, style),
    [...(explanation ? renderExplanation(explanation, style) : []), ...renderDiagnoses(report, style)],
    explained ? [...renderCheckRule(explained, style), ...renderReproduction(explained, style)] : [],
    explanation ? renderCrashReplay(report, style) : [],
    ...failed.filter((check) => check !== explained).map((check) => renderCheck(check, style)),
    renderExerciseCommand(report, style),
    renderNotes(report, style),
    renderOmittedRuns(report, style),
    dedupeSkipMessages(
      report.checks.filter((check) => check !== explained && !failed.includes(check)),
    ).flatMap((check) => renderCheck(check, style)),
    renderMetrics(report, style),
    ...(report.debrief ? renderFindings(report.debrief, style) : []),
  ]
  return sections.filter((lines) => lines.length > 0)
}

/** Consecutive skipped checks with the same message show it only once, after the last of them. */
function dedupeSkipMessages(checks: CheckResult[]): CheckResult[] {
  return checks.map((check, index) => {
    const next = checks[index + 1]
    const isRepeated =
      check.status === 'skipped' && next?.status === 'skipped' && next.message === check.message
    return isRepeated ? { ...check, message: '' } : check
  })
}

export function renderVerdict(report: Report, { width, paint, symbols }: RenderOptions): string[] {
  if (report.isStub) return wrapIndented(`${report.task} `, paint('strong', describeVerdict(report)), width)
  const badge = getVerdictBadge(report.verdict, symbols)
  const tone: Tone = report.overBudget ? 'warn' : badge.tone
  const prefix = `${badge.glyph} ${report.task} `
  const stars = report.stars > 0 ? ` ${paint('star', symbols.star.repeat(report.stars))}` : ''
  return wrapIndented(paint(tone, prefix), `${paint('strong', describeVerdict(report))}${stars}`, width)
}

type ErrorDetails = Pick<Report, 'fatalError' | 'frame' | 'endedIn' | 'growth'>

/** Renders a build error or fatal error, with its code frame. */
export function renderErrorDetails(error: ErrorDetails, style: RenderOptions): string[] {
  const { width, paint, symbols } = style
  const code = error.frame ? sanitize(error.frame).trimEnd().split('\n') : []
  return joinParagraphs([
    wrap(sanitize(describeFatalError(error)), width),
    error.growth ? renderGrowth(error.growth, style) : [],
    code.map((line) => paint('code', truncate(line, width, symbols.ellipsis))),
  ])
}

/** Renders the error's details, and the command to run next. */
export function renderFatalError(
  error: ErrorDetails & Partial<Report>,
  style: ReportRenderOptions,
): string[] {
  if (error.fatalError === '') return []
  const command = formatRealTimeCommand(error, style.fileArg)
  return joinParagraphs([
    renderErrorDetails(error, style),
    command ? renderSuggestedCommand(`${realTimeLabel}:`, command, style) : renderCrashReplay(error, style),
  ])
}

export function renderCrashReplay(
  { endedIn }: Pick<Report, 'endedIn'>,
  style: ReportRenderOptions,
): string[] {
  if (endedIn?.replay === undefined) return []
  const { scenario, seed, replay } = endedIn
  return renderSuggestedCommand(
    `Replay it (${scenario}, seed ${seed}):`,
    formatReplayCommand(replay, style.fileArg),
    style,
  )
}

/** Leaves out the title and the fix if the explanation has them. */
function renderDiagnoses({ mistakes, explanation }: Report, style: RenderOptions): string[] {
  const { width, paint } = style
  const renderField = (name: string, text: string) =>
    wrapIndented(`  ${paint('strong', padEnd(name, 10))}`, sanitize(text), width)
  return mistakes.flatMap((mistake) => [
    ...(explanation?.cause ? [] : renderCause(mistake, style)),
    ...(mistake.unusualData ? [] : renderField('Observed', mistake.evidence)),
    ...renderField(mistake.unusualData ? 'Usually' : 'Why', mistake.cause),
    ...renderSuggestedCommand(
      `  ${paint('strong', padEnd('More', 9))}`,
      formatMistakeCommand(mistake.slug),
      style,
    ),
  ])
}

function renderMetrics(report: Report, { width, paint }: RenderOptions): string[] {
  const { measured } = report
  const entries = listMetrics(report)
  if (entries.length === 0) return []
  const cells = entries.map(({ name, text }) => ['', name, text])
  const rows = formatTable(cells, { measure: measureWidth, align: ['left', 'left', 'right'] })
  return [
    paint('strong', measured === undefined ? 'Measured' : `Measured on ${formatRunName(measured)}`),
    ...rows.flatMap((row) => (row.length > width ? wrap(row.trim(), width) : [row])),
  ]
}

export function renderExerciseCommand(
  { originalExercise, file }: Report,
  style: ReportRenderOptions & { base?: string },
): string[] {
  if (originalExercise === undefined) return []
  const program = style.fileArg ?? (style.base === undefined ? file : formatPath(file, style.base))
  const label = `Test it on ${sanitize(originalExercise.name)}, which has fewer rules:`
  return renderSuggestedCommand(label, formatExerciseCommand(originalExercise, program), style)
}

/** Warns that a real-time result says nothing about these faults. */
export function renderUninjectedFaults(faults: UninjectedFaults, { width }: RenderOptions): string[] {
  if (faults.length === 0) return []
  const reasons = faults.map((fault) => uninjectedReasons[fault]).join(' ')
  return wrap(`${reasons} To test every fault, simulate a JavaScript, TypeScript or Go source file.`, width)
}

const uninjectedReasons: Record<UninjectedFaults[number], string> = {
  pause: "Pauses weren't injected, because Windows has no signal that pauses a process.",
  'clock-skew': "Clock skew wasn't injected, because processes share the machine's clock.",
  'crash-after-sending': "Crashes between two sends weren't injected, because they need exact timing.",
}
