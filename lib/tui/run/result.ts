import type { CheckResult, Report } from '../../grade/report.ts'
import { explorationText, provedLines, searchingText } from '../../view/exploration-text.ts'
import type { Pen } from '../../view/pen.ts'
import { checkText, failedChecks } from '../../view/report/check-text.ts'
import { reportDetails, verdictLines } from '../../view/report/report-text.ts'
import { verdictName } from '../../view/report/verdict-name.ts'
import { clean, hang, padEnd, within, wrap } from '../../view/text.ts'
import type { Tools } from '../screen-view.ts'
import type { State } from '../state.ts'
import { withHints } from '../task/screen.ts'
import { gradingLines } from './progress.ts'
import type { RunState, Solution } from './state.ts'

/** All that there is to read of a grading, the hints below it, and the line that each hint begins on. */
export function resultDocument(
  { run, task }: Pick<State, 'run' | 'task'>,
  width: number,
  tools: Tools,
): { lines: string[]; hintsAt: number[] } {
  if (run === undefined) return { lines: [], hintsAt: [] }
  if (run.solution !== undefined) return { lines: solutionLines(run.solution, width, tools), hintsAt: [] }
  const lines = [...searchLines(run, width, tools), ...resultLines(run, width, tools)]
  return run.outcome.kind === 'running' || task === undefined
    ? { lines, hintsAt: [] }
    : withHints(lines, task, width, tools)
}

function searchLines({ search, task }: RunState, width: number, { paint, symbols, spoken }: Tools): string[] {
  const pen = { width, paint, symbols }
  switch (search?.kind) {
    case undefined:
      return []
    case 'searching': {
      const { soFar } = search
      // Progress that is read out would be read out again and again.
      const progress =
        soFar === undefined || spoken
          ? []
          : [...wrap(searchingText(soFar), width), ...provedLines(soFar.finished, pen)]
      return [...wrap(paint('title', 'Trying every schedule'), width), ...progress, '']
    }
    case 'searched':
      return [...explorationText(task, search.explored, pen), '']
  }
}

/** Two programs side by side, or where they have no room for that, the model solution alone. */
function solutionLines({ own, model }: Solution, width: number, tools: Tools): string[] {
  const column = width < enoughForTwo ? width : Math.floor((width - 3) / 2)
  const made = (title: string, program: string) => [
    tools.paint('title', title),
    '',
    ...clean(program)
      .trimEnd()
      .split('\n')
      .flatMap((line) => within(line, column)),
  ]
  return tools.remember([own, model, width], () => {
    const [left, right] = [made('Your program', own), made('Our solution', model)]
    if (column === width) return right
    const bar = tools.paint('quiet', tools.symbols.axis.upright)
    return Array.from(
      { length: Math.max(left.length, right.length) },
      (_, row) => `${padEnd(left[row] ?? '', column)} ${bar} ${right[row] ?? ''}`,
    )
  })
}

export function resultLines(run: RunState, width: number, tools: Tools): string[] {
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
        ...hang(tools.paint('bad', `${tools.symbols.failed} `), outcome.ours ? ourDoing : notBegun, width),
        '',
        ...within(outcome.problem, width),
      ]
  }
}

function gradedLines(report: Report, width: number, { paint, symbols }: Tools): string[] {
  const pen = { width, paint, symbols, hasKeys: true }
  const parts = report.verdict === 'passed' ? afterPass(report, pen) : reportDetails(report, pen)
  const lines = [...verdictLines(report, pen), ...parts.flatMap((part) => ['', ...part])]
  return lines.flatMap((line) => within(line, width))
}

/** First what there is still to win and what the program cost: that all checks hold has just been said. */
function afterPass(report: Report, pen: Pen): string[][] {
  const isOpen = ({ required, status }: CheckResult) => !required && status === 'failed'
  const stars = report.checks.filter(isOpen).flatMap((check) => checkText(check, pen))
  const checks = report.checks.filter((check) => !isOpen(check))
  const rest = reportDetails({ ...report, checks }, pen).toReversed()
  return stars.length === 0 ? rest : [stars, ...rest]
}

/** The outcome in a few words, for the end of the title line. */
export function outcomeWord({ outcome, past, runs }: RunState, { paint, symbols, spoken }: Tools): string {
  switch (outcome.kind) {
    case 'running':
      return runs === 0 || spoken ? 'being graded' : `${past.length} of ${runs} runs`
    case 'stopped':
      return 'stopped'
    case 'broke':
      return paint('bad', `${symbols.failed} not graded`)
    case 'graded':
      return verdictWord(outcome.report, symbols, paint)
  }
}

function verdictWord(report: Report, symbols: Tools['symbols'], paint: Tools['paint']): string {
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
      return paint('bad', `${symbols.failed} ${verdictName(verdict)}`)
  }
}

const stopped = 'Stopped before the end. What was seen until then:'
const ourDoing = 'There is no verdict, and that is not your program’s doing.'
const notBegun = 'There is no verdict yet.'
/** Less than this for two programs beside each other breaks most of their lines. */
const enoughForTwo = 110
