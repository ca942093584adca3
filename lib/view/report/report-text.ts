import type { CheckResult, Diagnosis, Report } from '../../grade/report.ts'
import type { Tone } from '../paint.ts'
import type { Pen } from '../pen.ts'
import { mistakeCommand } from '../study/mistake-text.ts'
import { suggestedCommand } from '../suggested-command.ts'
import { clean, clip, count, duration, figure, hang, padEnd, padStart, showPath, wrap } from '../text.ts'
import { amounts, checkText, failedChecks, type ReportPen, replayCommand } from './check-text.ts'

/** A whole report as lines of text. The file's path is shown as from the folder `base`. */
export function reportText(report: Report, pen: ReportPen & { base: string }): string[] {
  const file = wrap(pen.paint('quiet', showPath(clean(report.file), pen.base)), pen.width)
  return [
    ...verdictLines(report, pen),
    ...file,
    ...realTimeLines(report, pen),
    ...reportDetails(report, pen).flatMap((lines) => ['', ...lines]),
  ]
}

function realTimeLines({ realTime }: Report, { width, paint }: Pen): string[] {
  return realTime === undefined ? [] : wrap(paint('quiet', inRealTime(realTime)), width)
}

const inRealTime = ({ scenarios, of }: NonNullable<Report['realTime']>) =>
  `The clock was real: each node was a process, in ${scenarios} of the task's ${count(of, 'scenario')}. Runs differ from one time to the next.`

/** What is left to say when the file is another program by now than the one that was graded. */
export function outdatedVerdict(report: Report, pen: Pen): string[] {
  return [
    ...verdictLines(report, pen),
    ...suggestedCommand(
      'Your program has changed since. Grade it again:',
      `npx workbench grade ${report.task}`,
      pen,
    ),
  ]
}

/** What follows the verdict, in parts: what went wrong and why, then what did not, then what was measured. */
export function reportDetails(report: Report, pen: ReportPen): string[][] {
  const failed = failedChecks(report)
  const parts = [
    problemLines(report, pen),
    ...failed.map((check) => checkText(check, pen)),
    ...report.mistakes.map((mistake) => diagnosisLines(mistake, report, pen)),
    sayOnce(report.checks.filter((check) => !failed.includes(check))).flatMap((check) =>
      checkText(check, pen),
    ),
    metricLines(report, pen),
    (report.takeaways ?? []).flatMap((text) => hang(`${pen.symbols.bullet} `, text, pen.width)),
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
export function verdictLines(report: Report, { width, paint, symbols }: Pen): string[] {
  const passed = report.verdict === 'passed'
  const tone: Tone = passed ? 'good' : 'bad'
  const sign = `${passed ? symbols.passed : symbols.failed} ${report.task} `
  const stars = report.stars > 0 ? ` ${paint('gold', symbols.star.repeat(report.stars))}` : ''
  return hang(paint(tone, sign), `${paint('strong', verdictSentence(report))}${stars}`, width)
}

/** The outcome in a sentence. */
export function verdictSentence({ verdict, checks, durationMs, realTime }: Report): string {
  const took = durationMs === 0 ? '' : ` (${duration(Math.round(durationMs))})`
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
      return `Not yet: ${failedChecks({ checks }).length} of ${count(required.length, 'check')} failed.${took}`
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
  return `Nothing is wrong in this run: ${count(judged, 'check')} ${judged === 1 ? 'holds' : 'hold'}, and ${others} can only be judged on other runs.`
}

function someRuns(judged: number, others: number): string {
  return `Nothing is wrong: ${count(judged, 'check')} ${judged === 1 ? 'holds' : 'hold'}, and ${others} can only be judged in simulated time.`
}

/** What ended the program, the place in it, and the run. */
export function problemLines({ problem, frame = '', endedIn }: Report, pen: ReportPen): string[] {
  if (problem === '') return []
  const { width, paint, symbols, named } = pen
  const sentence = wrap(clean([problem, ...(endedIn?.circumstances ?? [])].join(' ')), width)
  const code = frame === '' ? [] : ['', ...clean(frame).trimEnd().split('\n')]
  const lines = [...sentence, ...code.map((line) => paint('code', clip(line, width, symbols.ellipsis)))]
  if (endedIn === undefined) return lines
  const { scenario, seed, replay } = endedIn
  if (replay === undefined) return lines
  const run = suggestedCommand(`Replay it (${scenario}, seed ${seed}):`, replayCommand(replay, named), pen)
  return [...lines, '', ...run]
}

function diagnosisLines(mistake: Diagnosis, { task, checks }: Report, pen: Pen): string[] {
  const { slug, title, evidence, cause, fix } = mistake
  const { width, paint } = pen
  const part = (name: string, text: string) =>
    hang(`  ${paint('strong', padEnd(name, 9))}`, clean(text), width)
  return [
    ...hang(paint('warn', 'Mistake  '), `${paint('strong', clean(title))} (${slug})`, width),
    ...part('Seen', `${evidence}${elsewhere(mistake, checks)}`),
    ...part('Cause', cause),
    ...part('Fix', fix),
    ...suggestedCommand(`  ${paint('strong', padEnd('More', 8))}`, mistakeCommand({ slug, task }), pen),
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
  return isShown ? '' : ` (Seen in ${scenario}, seed ${seed}, with ${amounts(size)}.)`
}

function metricLines({ metrics, measured }: Report, { width, paint }: Pen): string[] {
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
  if (!words.endsWith(' ms')) return { name: words, text: figure(value) }
  return { name: words.slice(0, -3), text: duration(value) }
}
