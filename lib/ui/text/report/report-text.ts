import type { CheckResult, Diagnosis, Report } from '../../../grading/grade/report.ts'
import type { Tone } from '../paint.ts'
import type { RenderOptions } from '../render-options.ts'
import { formatMistakeCommand } from '../study/mistake-text.ts'
import { renderSuggestedCommand } from '../suggested-command.ts'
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
} from '../text.ts'
import {
  failedChecks,
  formatReplayCommand,
  formatRunSize,
  type ReportRenderOptions,
  renderCheck,
} from './check-text.ts'

/** A whole report as lines of text. The file's path is shown as from the folder `base`. */
export function renderReport(report: Report, pen: ReportRenderOptions & { base: string }): string[] {
  const file = wrap(pen.paint('quiet', formatPath(sanitize(report.file), pen.base)), pen.width)
  return [
    ...renderVerdict(report, pen),
    ...file,
    ...realTimeLines(report, pen),
    ...renderReportDetails(report, pen).flatMap((lines) => ['', ...lines]),
  ]
}

function realTimeLines({ realTime }: Report, { width, paint }: RenderOptions): string[] {
  return realTime === undefined ? [] : wrap(paint('quiet', inRealTime(realTime)), width)
}

const inRealTime = ({ scenarios, of }: NonNullable<Report['realTime']>) =>
  `The clock was real: each node was a process, in ${scenarios} of the task's ${pluralize(of, 'scenario')}. Runs differ from one time to the next.`

/** What is left to say when the file is another program by now than the one that was graded. */
export function renderOutdatedVerdict(report: Report, pen: RenderOptions): string[] {
  return [
    ...renderVerdict(report, pen),
    ...renderSuggestedCommand(
      'Your program has changed since. Grade it again:',
      `npx workbench grade ${report.task}`,
      pen,
    ),
  ]
}

/** What follows the verdict, in parts: what went wrong and why, then what did not, then what was measured. */
export function renderReportDetails(report: Report, pen: ReportRenderOptions): string[][] {
  const failed = failedChecks(report)
  const parts = [
    renderProblem(report, pen),
    ...failed.map((check) => renderCheck(check, pen)),
    ...report.mistakes.map((mistake) => diagnosisLines(mistake, report, pen)),
    sayOnce(report.checks.filter((check) => !failed.includes(check))).flatMap((check) =>
      renderCheck(check, pen),
    ),
    metricLines(report, pen),
    (report.takeaways ?? []).flatMap((text) => wrapIndented(`${pen.symbols.bullet} `, text, pen.width)),
  ]
  return parts.filter((lines) => lines.length > 0)
}

/** What is the same of several skipped checks in a row is said below the last. */
function sayOnce(checks: CheckResult[]): CheckResult[] {
  return checks.map((check, index) => {
    const next = checks[index + 1]
    const same = check.status === 'skipped' && next?.status === 'skipped' && next.message === check.message
    return same ? { ...check, message: '' } : check
  })
}

/** The outcome in a sentence, and its sign. */
export function renderVerdict(report: Report, { width, paint, symbols }: RenderOptions): string[] {
  const passed = report.verdict === 'passed'
  const tone: Tone = passed ? 'good' : 'bad'
  const sign = `${passed ? symbols.passed : symbols.failed} ${report.task} `
  const stars = report.stars > 0 ? ` ${paint('gold', symbols.star.repeat(report.stars))}` : ''
  return wrapIndented(paint(tone, sign), `${paint('strong', describeVerdict(report))}${stars}`, width)
}

/** The outcome in a sentence. */
export function describeVerdict({ verdict, checks, durationMs, realTime }: Report): string {
  const took = durationMs === 0 ? '' : ` (${formatDuration(Math.round(durationMs))})`
  const required = checks.filter((check) => check.required)
  switch (verdict) {
    case 'passed': {
      const judged = required.filter(({ status }) => status === 'passed').length
      if (judged < required.length) {
        const others = required.length - judged
        return `${realTime === undefined ? oneRun(judged, others) : someRuns(judged, others)}${took}`
      }
      return `Passed: ${all(required)} ${required.length === 1 ? 'holds' : 'hold'}.${took}`
    }
    case 'violated': {
      return `Not yet: ${failedChecks({ checks }).length} of ${pluralize(required.length, 'check')} failed.${took}`
    }
    case 'build-error':
      return 'Your program does not build.'
    case 'threw':
      return 'Your program threw an error.'
    case 'stuck':
      return 'Your program got stuck.'
    case 'out-of-memory':
      return 'Your program ran out of memory.'
    case 'budget-exceeded':
      return 'Your program did more than a run allows.'
  }
}

function all(required: CheckResult[]): string {
  return required.length === 1 ? 'the one check' : `all ${required.length} checks`
}

function oneRun(judged: number, others: number): string {
  return `Nothing is wrong in this run: ${pluralize(judged, 'check')} ${judged === 1 ? 'holds' : 'hold'}, and ${others} can only be judged on other runs.`
}

function someRuns(judged: number, others: number): string {
  return `Nothing is wrong: ${pluralize(judged, 'check')} ${judged === 1 ? 'holds' : 'hold'}, and ${others} can only be judged in simulated time.`
}

/** What ended the program, the place in it, and the run. */
export function renderProblem({ problem, frame = '', endedIn }: Report, pen: ReportRenderOptions): string[] {
  if (problem === '') return []
  const { width, paint, symbols, fileArg } = pen
  const sentence = wrap(sanitize([problem, ...(endedIn?.circumstances ?? [])].join(' ')), width)
  const code = frame === '' ? [] : ['', ...sanitize(frame).trimEnd().split('\n')]
  const lines = [...sentence, ...code.map((line) => paint('code', truncate(line, width, symbols.ellipsis)))]
  if (endedIn === undefined) return lines
  const { scenario, seed, replay } = endedIn
  if (replay === undefined) return lines
  const run = renderSuggestedCommand(
    `Replay it (${scenario}, seed ${seed}):`,
    formatReplayCommand(replay, fileArg),
    pen,
  )
  return [...lines, '', ...run]
}

function diagnosisLines(mistake: Diagnosis, { task, checks }: Report, pen: RenderOptions): string[] {
  const { slug, title, evidence, cause, fix } = mistake
  const { width, paint } = pen
  const part = (name: string, text: string) =>
    wrapIndented(`  ${paint('strong', padEnd(name, 9))}`, sanitize(text), width)
  return [
    ...wrapIndented(paint('warn', 'Mistake  '), `${paint('strong', sanitize(title))} (${slug})`, width),
    ...part('Seen', `${evidence}${elsewhere(mistake, checks)}`),
    ...part('Cause', cause),
    ...part('Fix', fix),
    ...renderSuggestedCommand(
      `  ${paint('strong', padEnd('More', 8))}`,
      formatMistakeCommand({ slug, task }),
      pen,
    ),
  ]
}

/** Where the evidence was seen, if none of the runs told of above is that run. */
function elsewhere({ scenario, seed, size }: Diagnosis, checks: CheckResult[]): string {
  const isShown = failedChecks({ checks }).some(
    (check) =>
      check.scenario === scenario &&
      check.seed === seed &&
      check.size?.nodes === size.nodes &&
      check.size.requests === size.requests,
  )
  return isShown ? '' : ` (Seen in ${scenario}, seed ${seed}, with ${formatRunSize(size)}.)`
}

function metricLines({ metrics, measured }: Report, { width, paint }: RenderOptions): string[] {
  const entries = Object.entries(metrics)
    .filter(([name]) => metrics.writes !== 0 || !ofWrites.includes(name))
    .map(([name, value]) => metricText(name, value))
  // A task that is all talk with one node has nothing that is measured in messages.
  const isTalk = Object.entries(metrics).every(([name, value]) => name === 'operations' || value === 0)
  if (isTalk) return []
  const names = Math.max(...entries.map(({ name }) => name.length))
  const values = Math.max(...entries.map(({ text }) => text.length))
  const rows = entries.map(({ name, text }) => `  ${padEnd(name, names)}  ${padStart(text, values)}`)
  return [
    paint(
      'strong',
      measured === undefined ? 'Measured' : `Measured on ${measured.scenario}, seed ${measured.seed}`,
    ),
    ...rows.flatMap((row) => (row.length > width ? wrap(row.trim(), width) : [row])),
  ]
}

/** Where nobody writes these say nothing. */
const ofWrites = ['writes', 'msgsPerWrite', 'medianPropagationMs', 'maxPropagationMs']

/** "medianPropagationMs" is a name for programs; people read "median propagation" and a time. */
function metricText(name: string, value: number): { name: string; text: string } {
  const words = name.replace(/([a-z0-9])([A-Z])/g, '$1 $2').toLowerCase()
  if (!words.endsWith(' ms')) return { name: words, text: formatMetric(value) }
  return { name: words.slice(0, -3), text: formatDuration(value) }
}
