import { posix } from 'node:path'
import { findCauseStep, type Step } from '../../../grading/checks/steps.ts'
import type { Report } from '../../../grading/report/report.ts'
import { paintPlain } from '../../format/paint.ts'
import { unicodeSymbols } from '../../format/symbols.ts'
import { sanitize } from '../../format/text.ts'
import { renderCheck } from '../report/check-text.ts'
import { renderFatalError } from '../report/report-text.ts'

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
  /** The full failure details, without line wrapping. */
  text: string
  /** The file that `line` is in, as the CI system should show it. */
  path: string
  line?: number | undefined
  /** The number of the step that cites `line`. Absent if `line` is the location of an error. */
  stepNumber?: number
}

/** One case for building and running the program, then one per check, so that every submission has the same cases. */
export function buildTestCases({ report, path, fileArg }: ReporterInput): ReporterTestCase[] {
  const style = { width: Number.POSITIVE_INFINITY, paint: paintPlain, symbols: unicodeSymbols, fileArg }
  const { fatalError, line } = report
  const buildAndRun: ReporterTestCase = {
    name: 'The program builds and runs without errors',
    outcome: fatalError === '' ? 'passed' : report.verdict === 'inconclusive' ? 'error' : 'failed',
    message: sanitize(fatalError),
    text: renderFatalError(report, style).join('\n'),
    path,
    line,
  }
  return [
    buildAndRun,
    ...report.checks.map((check) => ({
      name: sanitize(check.name),
      outcome: check.status === 'failed' && !check.required ? 'skipped' : check.status,
      message: sanitize(check.message),
      // Drop the heading, which repeats the name and outcome.
      text: renderCheck(check, style)
        .slice(1)
        .map((text) => text.trim())
        .join('\n'),
      path,
      ...findCitation(check.steps ?? [], path),
    })),
  ]
}

/** Picks the cited line nearest to the step that shows the failure, preferably on the same node. */
function findCitation(steps: Step[], path: string) {
  const cause = findCauseStep(steps)
  const upToCause = cause === undefined ? steps : steps.slice(0, steps.indexOf(cause) + 1)
  const step =
    upToCause.findLast(({ source, node }) => source && node === cause?.node) ??
    upToCause.findLast(({ source }) => source) ??
    steps.find(({ source }) => source)
  return (
    step?.source && {
      path: posix.join(posix.dirname(path), step.source.file),
      line: step.source.line,
      stepNumber: steps.indexOf(step) + 1,
    }
  )
}
