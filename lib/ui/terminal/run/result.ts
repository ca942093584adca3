import type { CheckResult, Report } from '../../../grading/grade/report.ts'
import { formatSearchProgress, renderExploration, renderVerifiedSizes } from '../../text/exploration-text.ts'
import type { RenderOptions } from '../../text/render-options.ts'
import { failedChecks, renderCheck } from '../../text/report/check-text.ts'
import { renderReportDetails, renderVerdict } from '../../text/report/report-text.ts'
import { formatVerdictLabel } from '../../text/report/verdict-label.ts'
import { hardWrap, padEnd, sanitize, wrap, wrapIndented } from '../../text/text.ts'
import type { ScreenContext } from '../screen-view.ts'
import type { AppState } from '../state.ts'
import { withHints } from '../task/screen.ts'
import { gradingLines } from './progress.ts'
import type { RunState, SolutionSources } from './state.ts'

/** All that there is to read of a grading, the hints below it, and the line that each hint begins on. */
export function resultDocument(
  { run, task }: Pick<AppState, 'run' | 'task'>,
  width: number,
  tools: ScreenContext,
): { lines: string[]; hintsAt: number[] } {
  if (run === undefined) return { lines: [], hintsAt: [] }
  if (run.solution !== undefined) return { lines: solutionLines(run.solution, width, tools), hintsAt: [] }
  const lines = [...searchLines(run, width, tools), ...resultLines(run, width, tools)]
  return run.outcome.kind === 'running' || task === undefined
    ? { lines, hintsAt: [] }
    : withHints(lines, task, width, tools)
}

function searchLines(
  { search, task }: RunState,
  width: number,
  { paint, symbols, isScreenReader }: ScreenContext,
): string[] {
  const pen = { width, paint, symbols }
  switch (search?.kind) {
    case undefined:
      return []
    case 'searching': {
      const { soFar } = search
      // Progress that is read out would be read out again and again.
      const progress =
        soFar === undefined || isScreenReader
          ? []
          : [...wrap(formatSearchProgress(soFar), width), ...renderVerifiedSizes(soFar.finished, pen)]
      return [...wrap(paint('title', 'Trying every schedule'), width), ...progress, '']
    }
    case 'searched':
      return [...renderExploration(task, search.explored, pen), '']
  }
}

/** Two programs side by side, or where they have no room for that, the model solution alone. */
function solutionLines({ own, model }: SolutionSources, width: number, tools: ScreenContext): string[] {
  const column = width < enoughForTwo ? width : Math.floor((width - 3) / 2)
  const made = (title: string, program: string) => [
    tools.paint('title', title),
    '',
    ...sanitize(program)
      .trimEnd()
      .split('\n')
      .flatMap((line) => hardWrap(line, column)),
  ]
  return tools.remember([own, model, width], () => {
    const [left, right] = [made('Your program', own), made('Our solution', model)]
    if (column === width) return right
    const bar = tools.paint('quiet', tools.symbols.axis.vertical)
    return Array.from(
      { length: Math.max(left.length, right.length) },
      (_, row) => `${padEnd(left[row] ?? '', column)} ${bar} ${right[row] ?? ''}`,
    )
  })
}

export function resultLines(run: RunState, width: number, tools: ScreenContext): string[] {
  const { outcome } = run
  switch (outcome.kind) {
    case 'running':
      return gradingLines(run, width, tools)
    case 'graded':
      return tools.remember([outcome.report, width], () => gradedLines(outcome.report, width, tools))
    case 'stopped':
      return [...wrap(stopped, width), '', ...gradingLines(run, width, tools)]
    case 'broke':
      return [
        ...wrapIndented(
          tools.paint('bad', `${tools.symbols.failed} `),
          outcome.ours ? ourDoing : notBegun,
          width,
        ),
        '',
        ...hardWrap(outcome.problem, width),
      ]
  }
}

function gradedLines(report: Report, width: number, { paint, symbols }: ScreenContext): string[] {
  const pen = { width, paint, symbols, hideCommandHints: true }
  const parts = report.verdict === 'passed' ? afterPass(report, pen) : renderReportDetails(report, pen)
  const lines = [...renderVerdict(report, pen), ...parts.flatMap((part) => ['', ...part])]
  return lines.flatMap((line) => hardWrap(line, width))
}

/** First what there is still to win and what the program cost: that all checks hold has just been said. */
function afterPass(report: Report, pen: RenderOptions): string[][] {
  const isOpen = ({ required, status }: CheckResult) => !required && status === 'failed'
  const stars = report.checks.filter(isOpen).flatMap((check) => renderCheck(check, pen))
  const checks = report.checks.filter((check) => !isOpen(check))
  const rest = renderReportDetails({ ...report, checks }, pen).toReversed()
  return stars.length === 0 ? rest : [stars, ...rest]
}

/** The outcome in a few words, for the end of the title line. */
export function outcomeWord(
  { outcome, past, runs }: RunState,
  { paint, symbols, isScreenReader }: ScreenContext,
): string {
  switch (outcome.kind) {
    case 'running':
      return runs === 0 || isScreenReader ? 'being graded' : `${past.length} of ${runs} runs`
    case 'stopped':
      return 'stopped'
    case 'broke':
      return paint('bad', `${symbols.failed} not graded`)
    case 'graded':
      return verdictWord(outcome.report, symbols, paint)
  }
}

function verdictWord(
  report: Report,
  symbols: ScreenContext['symbols'],
  paint: ScreenContext['paint'],
): string {
  const { verdict, stars } = report
  switch (verdict) {
    case 'passed':
      return (
        paint('good', `${symbols.passed} passed`) +
        (stars > 0 ? ` ${paint('gold', symbols.star.repeat(stars))}` : '')
      )
    case 'violated': {
      const failed = failedChecks(report).length
      return paint('bad', `${symbols.failed} ${failed} ${failed === 1 ? 'check' : 'checks'} failed`)
    }
    case 'build-error':
    case 'threw':
    case 'stuck':
    case 'out-of-memory':
    case 'budget-exceeded':
      return paint('bad', `${symbols.failed} ${formatVerdictLabel(verdict)}`)
  }
}

const stopped = 'Stopped before the end. What was seen until then:'
const ourDoing = 'There is no verdict, and that is not your program’s doing.'
const notBegun = 'There is no verdict yet.'
/** Less than this for two programs beside each other breaks most of their lines. */
const enoughForTwo = 110
