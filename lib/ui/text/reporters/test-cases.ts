import type { CheckResult, Report } from '../../../grading/grade/report.ts'
import { paintPlain } from '../paint.ts'
import { renderCheck } from '../report/check-text.ts'
import { renderProblem } from '../report/report-text.ts'
import { unicodeSymbols } from '../symbols.ts'
import { sanitize } from '../text.ts'

export type ReporterInput = {
  report: Report
  /** The program's path as the CI system should show it. */
  path: string
  /** The user's --file argument, for replay commands. */
  fileArg: string | undefined
  /** The source line to annotate, by check ID. */
  failureLines: ReadonlyMap<string, number>
}

/** A format-independent test case. 'gold-failed' is a failed gold check, which doesn't fail the build. */
export type ReporterTestCase = {
  name: string
  outcome: 'passed' | 'failed' | 'gold-failed' | 'skipped'
  message: string
  /** The full failure details, without line wrapping. */
  text: string
  line?: number | undefined
}

/** One case for building and running the program, then one per check, so that every submission has the same cases. */
export function buildTestCases({ report, fileArg, failureLines }: ReporterInput): ReporterTestCase[] {
  const style = { width: Number.POSITIVE_INFINITY, paint: paintPlain, symbols: unicodeSymbols, fileArg }
  const { problem, line } = report
  const buildAndRun: ReporterTestCase = {
    name: 'The program builds and runs without errors',
    outcome: problem === '' ? 'passed' : 'failed',
    message: sanitize(problem),
    text: renderProblem(report, style).join('\n'),
    line,
  }
  return [
    buildAndRun,
    ...report.checks.map((check) => ({
      name: sanitize(check.name),
      outcome: getOutcome(check),
      message: sanitize(check.message),
      // Drop the heading, which repeats the name and outcome.
      text: renderCheck(check, style)
        .slice(1)
        .map((text) => text.trim())
        .join('\n'),
      line: failureLines.get(check.id),
    })),
  ]
}

function getOutcome({ status, required }: CheckResult): ReporterTestCase['outcome'] {
  return status === 'failed' && !required ? 'gold-failed' : status
}
