import type { CheckResult, Report } from '../../../grading/grade/report.ts'
import { paintPlain } from '../paint.ts'
import { renderCheck } from '../report/check-text.ts'
import { renderProblem } from '../report/report-text.ts'
import { unicodeSymbols } from '../symbols.ts'
import { sanitize } from '../text.ts'

/**
 * A report for the tools of a pipeline. `path` is how they name the file, and `named` how the person did with --file;
 * `lines` says by its id where a check fails.
 */
export type ReporterInput = {
  report: Report
  path: string
  fileArg: string | undefined
  failureLines: ReadonlyMap<string, number>
}

/** One thing that was tested, as such tools know it. A gold check that is not won fails nothing. */
export type ReporterTestCase = {
  name: string
  outcome: 'passed' | 'failed' | 'not won' | 'skipped'
  /** What was found, in a sentence or two. */
  message: string
  /** All that there is to read of a failure, a line a paragraph. */
  text: string
  line?: number | undefined
}

/** First whether the program ran at all, then its checks: the same cases for every program of a task. */
export function buildTestCases({ report, fileArg, failureLines }: ReporterInput): ReporterTestCase[] {
  const pen = { width: Number.POSITIVE_INFINITY, paint: paintPlain, symbols: unicodeSymbols, fileArg }
  const { problem, line } = report
  const ran: ReporterTestCase = {
    name: comesToItsEnd,
    outcome: problem === '' ? 'passed' : 'failed',
    message: sanitize(problem),
    text: renderProblem(report, pen).join('\n'),
    line,
  }
  return [
    ran,
    ...report.checks.map((check) => ({
      name: sanitize(check.name),
      outcome: outcomeOf(check),
      message: sanitize(check.message),
      // Its name and outcome, on the first line, stand elsewhere.
      text: renderCheck(check, pen)
        .slice(1)
        .map((text) => text.trim())
        .join('\n'),
      line: failureLines.get(check.id),
    })),
  ]
}

function outcomeOf({ status, required }: CheckResult): ReporterTestCase['outcome'] {
  return status === 'failed' && !required ? 'not won' : status
}

const comesToItsEnd = 'The program builds, and no run ends it'
