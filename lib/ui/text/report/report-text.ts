import type { CheckResult, Diagnosis, Report } from '../../../grading/report/report.ts'
import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { renderSuggestedCommand } from '../../format/suggested-command.ts'
import {
  formatDuration,
  formatMetric,
  formatPath,
  padEnd,
  padStart,
  pluralize,
  sanitize,
  truncate,
  wrap,
  wrapIndented,
} from '../../format/text.ts'
import { formatMistakeCommand } from '../course/mistake-text.ts'
import {
  failedChecks,
  formatFailureCount,
  formatReplayCommand,
  type ReportRenderOptions,
  renderCheck,
} from './check-text.ts'
import { renderFindings, renderNotes } from './debrief-text.ts'
import { renderDifference } from './difference-text.ts'
import { renderUninjectedFaults } from './uninjected-faults.ts'

/** The full report, with every check and diagnosis. */
export function renderReport(report: Report, style: ReportRenderOptions & { base: string }): string[] {
  return [
    ...renderHeader(report, style),
    ...renderReportDetails(report, style).flatMap((lines) => ['', ...lines]),
  ]
}

/** The graded file's path is shown relative to `base`. */
export function renderHeader(report: Report, style: RenderOptions & { base: string }): string[] {
  const file = wrap(style.paint('quiet', formatPath(sanitize(report.file), style.base)), style.width)
  return [...renderVerdict(report, style), ...file, ...renderRealTimeNote(report, style)]
}

export function renderRealTimeNote({ realTime }: Report, style: RenderOptions): string[] {
  if (realTime === undefined) return []
  const note = `Ran ${realTime.scenarios} of ${pluralize(realTime.of, 'scenario')} in real time, with one process per node. Results can vary between runs.`
  return [
    ...wrap(style.paint('quiet', note), style.width),
    ...renderUninjectedFaults(realTime.uninjectedFaults, style),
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
  const failed = failedChecks(report)
  const sections = [
    renderProblem(report, style),
    ...failed.map((check) => renderCheck(check, style)),
    ...report.mistakes.map((mistake) => renderDiagnosis(mistake, style)),
    renderDifference(report, style),
    renderNotes(report, style),
    dedupeSkipMessages(report.checks.filter((check) => !failed.includes(check))).flatMap((check) =>
      renderCheck(check, style),
    ),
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
  const passed = report.verdict === 'passed'
  const tone: Tone = passed ? 'good' : report.overBudget ? 'warn' : 'bad'
  const prefix = `${passed ? symbols.passed : symbols.failed} ${report.task} `
  const stars = report.stars > 0 ? ` ${paint('star', symbols.star.repeat(report.stars))}` : ''
  return wrapIndented(paint(tone, prefix), `${paint('strong', describeVerdict(report))}${stars}`, width)
}

export function describeVerdict({
  verdict,
  checks,
  durationMs,
  realTime,
  isReplay,
  isStub,
  isUnsupported,
  overBudget,
  differences,
}: Pick<Report, 'verdict' | 'checks' | 'durationMs'> & Partial<Report>): string {
  if (isStub) return 'Not started: the file is still the stub.'
  const duration = durationMs === 0 ? '' : ` (${formatDuration(Math.round(durationMs))})`
  const required = checks.filter((check) => check.required && !check.notApplicable)
  switch (verdict) {
    case 'passed': {
      const passedCount = required.filter(({ status }) => status === 'passed').length
      if (passedCount < required.length) {
        const skippedCount = required.length - passedCount
        const summary = `${pluralize(passedCount, 'check')} passed, and ${skippedCount} can only be checked`
        return realTime === undefined
          ? `No failures in this run: ${summary} in other runs.${duration}`
          : `No failures: ${summary} in simulated time.${duration}`
      }
      if (isReplay) return `No failures in this run.${duration}`
      return `Passed: ${required.length === 1 ? 'the check holds' : `all ${required.length} checks hold`}.${duration}`
    }
    case 'violated':
      if (overBudget?.isCorrect) return `Correct, but over this task's budget.${duration}`
      if (overBudget) return `Correct as far as checked, but over this task's budget.${duration}`
      if (differences?.explainsAll)
        return `Not yet: ${formatFailureCount({ checks })}, on rules that this task adds to ${differences.challenge}.${duration}`
      return `Not yet: ${formatFailureCount({ checks })}.${duration}`
    case 'build-error':
      return 'The program does not build.'
    case 'threw':
      if (isUnsupported) return 'Not graded: the sandbox lacks a feature that the program needs.'
      // Also the verdict for a node that exited or broke the protocol, where nothing may have thrown.
      return 'The program failed with an error.'
    case 'stuck':
      return 'The program got stuck.'
    case 'out-of-memory':
      return 'The program ran out of memory.'
    case 'budget-exceeded':
      return 'The program exceeded a resource limit.'
  }
}

/** Renders a build error or fatal error, with its code frame and replay command. */
export function renderProblem(
  { problem, frame = '', endedIn }: Pick<Report, 'problem' | 'frame' | 'endedIn'>,
  style: ReportRenderOptions,
): string[] {
  if (problem === '') return []
  const { width, paint, symbols, fileArg } = style
  const description = wrap(sanitize([problem, ...(endedIn?.circumstances ?? [])].join(' ')), width)
  const code = frame === '' ? [] : ['', ...sanitize(frame).trimEnd().split('\n')]
  const lines = [
    ...description,
    ...code.map((line) => paint('code', truncate(line, width, symbols.ellipsis))),
  ]
  if (endedIn?.replay === undefined) return lines
  const { scenario, seed, replay } = endedIn
  const command = renderSuggestedCommand(
    `Replay it (${scenario}, seed ${seed}):`,
    formatReplayCommand(replay, fileArg),
    style,
  )
  return [...lines, '', ...command]
}

function renderDiagnosis(mistake: Diagnosis, style: RenderOptions): string[] {
  const { slug, title, evidence, cause, fix } = mistake
  const { width, paint } = style
  const renderField = (name: string, text: string) =>
    wrapIndented(`  ${paint('strong', padEnd(name, 10))}`, sanitize(text), width)
  return [
    ...wrapIndented(paint('warn', 'Likely cause: '), `${paint('strong', sanitize(title))} (${slug})`, width),
    ...renderField('Observed', evidence),
    ...renderField('Why', cause),
    ...renderField('Fix', fix),
    ...renderSuggestedCommand(`  ${paint('strong', padEnd('More', 9))}`, formatMistakeCommand(slug), style),
  ]
}

export function listMetrics({ metrics }: Report): { name: string; text: string }[] {
  // Single-node tasks have no network metrics to show.
  if (Object.entries(metrics).every(([name, value]) => name === 'operations' || value === 0)) return []
  return Object.entries(metrics)
    .filter(([name]) => metrics.writes !== 0 || !writeMetrics.includes(name))
    .map(([name, value]) => formatMetricRow(name, value))
}

function renderMetrics(report: Report, { width, paint }: RenderOptions): string[] {
  const { measured } = report
  const entries = listMetrics(report)
  if (entries.length === 0) return []
  const nameWidth = Math.max(...entries.map(({ name }) => name.length))
  const valueWidth = Math.max(...entries.map(({ text }) => text.length))
  const rows = entries.map(({ name, text }) => `  ${padEnd(name, nameWidth)}  ${padStart(text, valueWidth)}`)
  return [
    paint(
      'strong',
      measured === undefined ? 'Measured' : `Measured on ${measured.scenario}, seed ${measured.seed}`,
    ),
    ...rows.flatMap((row) => (row.length > width ? wrap(row.trim(), width) : [row])),
  ]
}

/** Hidden for runs without writes. */
const writeMetrics = ['writes', 'msgsPerWrite', 'medianPropagationMs', 'maxPropagationMs']

/** Turns a key such as "medianPropagationMs" into the label "median propagation" and a formatted duration. */
function formatMetricRow(name: string, value: number): { name: string; text: string } {
  const words = name.replace(/([a-z0-9])([A-Z])/g, '$1 $2').toLowerCase()
  if (!words.endsWith(' ms')) return { name: words, text: formatMetric(value) }
  return { name: words.slice(0, -3), text: formatDuration(value) }
}
