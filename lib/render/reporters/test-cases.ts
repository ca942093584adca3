import { posix } from 'node:path'
import { capitalize } from '../../common/format.ts'
import type { Explanation } from '../../report/explanation.ts'
import { type CheckResult, findLeadingCheck, type Report } from '../../report/report.ts'
import { paintPlain } from '../format/paint.ts'
import { unicodeSymbols } from '../format/symbols.ts'
import { sanitize } from '../format/text.ts'
import { renderExplanation, renderUnusualData } from '../pictures/explanation/explanation.ts'
import { renderSlip } from '../pictures/explanation/slip.ts'
import { renderCheck, renderCheckRule, renderReproduction } from '../print/check-text.ts'
import { renderFatalError } from '../print/report-text.ts'
import { describeStatus } from '../wording/check-wording.ts'

export type ReporterInput = {
  report: Report
  /** The program's path as the CI system should show it. */
  path: string
  /** The user's --file argument, for replay commands. */
  fileArg: string | undefined
}

/** A format-independent test case. A missed star counts as skipped, so that it doesn't fail the build. */
export type ReporterTestCase = {
  name: string
  /** `error` means no verdict. Reporting that as skipped would let a CI system show the task as passed. */
  outcome: 'passed' | 'failed' | 'skipped' | 'error'
  message: string
  /** The full failure details. Only an explanation is wrapped. */
  text: string
  /** The file that `line` is in, as the CI system should show it. */
  path: string
  line?: number | undefined
  /** Set if `line` comes from the explanation, and isn't the location of an error. */
  isExcerpt?: boolean
}

const pictureWidth = 100

/** One case for building and running the program, then one per check, so that every submission has the same cases. */
export function buildTestCases({ report, path, fileArg }: ReporterInput): ReporterTestCase[] {
  const style = { width: Number.POSITIVE_INFINITY, paint: paintPlain, symbols: unicodeSymbols, fileArg }
  const { fatalError, line, explanation } = report
  const explained = report.explanation && findLeadingCheck(report)
  const describe = (check: CheckResult) => {
    if (explanation === undefined || check !== explained) {
      // Drop the heading, which repeats the name and outcome.
      const lines = renderCheck(check, style).slice(1)
      return { text: lines.map((text) => text.trim()).join('\n') }
    }
    const lines = [
      ...renderCheckRule(check, style),
      sanitize(explanation.headline),
      // Reporters give the likely cause its own place.
      ...renderExplanation(
        { ...explanation, cause: undefined },
        { ...style, width: pictureWidth },
        { hasHeadline: false },
      ),
      ...renderReproduction(check, style),
    ]
    return { text: lines.join('\n'), ...locateOpeningLine(explanation, path) }
  }
  const buildAndRun: ReporterTestCase = {
    name: 'The program builds and runs without errors',
    outcome: fatalError === '' ? 'passed' : report.verdict === 'inconclusive' ? 'error' : 'failed',
    message: sanitize(fatalError),
    text: [
      ...(fatalError
        ? [...renderUnusualData(report.mistakes[0], style), ...renderSlip(report.slip, style)]
        : []),
      ...renderFatalError(report, style),
    ].join('\n'),
    path,
    line,
  }
  return [
    buildAndRun,
    ...report.checks.map((check) => ({
      name: sanitize(check.name),
      outcome: check.status === 'failed' && !check.required ? 'skipped' : check.status,
      message: sanitize(
        check.status === 'skipped' ? `${capitalize(describeStatus(check))}. ${check.message}` : check.message,
      ),
      path,
      ...describe(check),
    })),
  ]
}

function locateOpeningLine({ events, opensOn }: Explanation, path: string) {
  const first = events[opensOn]?.calls?.[0]?.keyLine
  return first && { path: posix.join(posix.dirname(path), first.file), line: first.line, isExcerpt: true }
}
