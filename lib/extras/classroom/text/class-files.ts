import papaparse from 'papaparse'
import { withDefaultLauncher } from '../../../course/launcher.ts'
import { sanitize, truncate } from '../../../render/format/text.ts'
import { buildJunitSuite, type JunitSuite } from '../../../render/reporters/junit.ts'
import type { GradebookRow } from '../gradebook/gradebook.ts'
import type { ClassAttempt, ClassRecord, ClassTask } from '../records/records.ts'
import type { SkippedFile } from '../records/skipped.ts'
import { describeMatch, skipReasonText } from './class-wording.ts'

/** An error can quote any amount of a learner's text. */
const maxNoteLength = 1000

export const gradesCsvHeader = 'learner,task,verdict,stars,failed,mistakes,note,match,match_percent\n'

/** One row for each learner and task. */
export function renderGradesRows(records: ClassRecord[]): string {
  const rows = records.map(({ learner, task, outcome }) => {
    if (outcome.kind !== 'graded') return [learner, task, outcome.kind, '0', '', '', outcome.why, '', '']
    const { verdict, stars, checks, mistakes, fatalError } = outcome.report
    const failed = checks.filter((check) => check.required && check.status === 'failed').map(({ id }) => id)
    const slugs = mistakes.map(({ slug }) => slug)
    const match = outcome.match ? [describeMatch(outcome.match), String(outcome.match.percent)] : ['', '']
    return [
      learner,
      task,
      verdict,
      String(stars),
      failed.join(' '),
      slugs.join(' '),
      truncate(sanitize(fatalError), maxNoteLength, '...'),
      ...match,
    ]
  })
  return renderCsv(rows)
}

export const attemptsCsvHeader = 'learner,task,folder,seed,late,verdict,counts\n'

/** One row for each of a learner's attempts. `results` are the ones that count. */
export function renderAttemptsRows(
  learner: string,
  attempts: ClassAttempt[],
  results: ClassRecord[],
): string {
  const rows = attempts.map((attempt) => {
    const { task, source, seed, isLate, outcome } = attempt
    const verdict = outcome.kind === 'graded' ? outcome.report.verdict : outcome.kind
    return [
      learner,
      task,
      source,
      String(seed),
      isLate ? 'yes' : '',
      verdict,
      results.includes(attempt) ? 'yes' : 'no',
    ]
  })
  return rows.length === 0 ? '' : renderCsv(rows)
}

/** One row for each learner. Canvas requires the first three columns, and ignores one named "Final Points". */
export function renderGradebookCsv(tasks: ClassTask[], gradebook: GradebookRow[]): string {
  const taskNames = tasks.map(({ task, title }) => `${task} ${title}`)
  const rows = gradebook.map(({ learner, points, total, lateTasks }) => [
    learner.name,
    learner.account?.id ?? '',
    '',
    ...[...points, total].map((amount) => String(amount ?? '')),
    formatLateFlag(learner, lateTasks),
    lateTasks.join(' '),
  ])
  return renderCsv([
    ['Student', 'ID', 'Section', ...taskNames, 'Final Points', 'Late', 'Late Tasks'],
    ...rows,
  ])
}

function formatLateFlag({ account }: GradebookRow['learner'], lateTasks: string[]): string {
  if (lateTasks.length > 0) return 'yes'
  // Other exports don't say whether a submission was on time.
  return account?.platform === 'canvas' ? 'no' : ''
}

export function renderSkippedCsv(files: SkippedFile[]): string {
  const rows = files.map(({ learner = '', path, reason }) => [learner, path, reason, skipReasonText[reason]])
  return renderCsv([['learner', 'file', 'reason', 'note'], ...rows])
}

/** Cells hold learners' text, so each becomes one line with no terminal escapes, formulas or workflow commands. */
function renderCsv(rows: string[][]): string {
  const escapeCell = (cell: string) =>
    sanitize(cell)
      .replaceAll('\n', ' ')
      // In many locales, Excel splits cells at semicolons.
      .replace(/;(?=[ "]{0,8}[=+\-@])/g, ";'")
      .replaceAll('##[', '## [')
  const cells = rows.map((row) => row.map(escapeCell))
  return `${papaparse.unparse(cells, { escapeFormulae: /^\s*([=+\-@＝＋－＠]|::)/, newline: '\n' })}\n`
}

/** One test suite for each learner and task. */
export function buildClassSuites(records: ClassRecord[]): JunitSuite[] {
  return withDefaultLauncher(() => records.map(buildSuite))
}

function buildSuite({ learner, task, title, outcome }: ClassRecord): JunitSuite {
  const prefix = `${learner}: `
  if (outcome.kind === 'graded') {
    const { report } = outcome
    return buildJunitSuite({ report, path: report.file, fileArg: undefined }, prefix)
  }
  const result = outcome.kind === 'refused' ? ('failed' as const) : ('skipped' as const)
  const testCase = {
    name: 'There is a program to grade',
    outcome: result,
    message: outcome.why,
    text: outcome.why,
    path: '',
  }
  return { name: `${prefix}${task} ${title}`, file: '', durationMs: 0, cases: [testCase], systemOut: [] }
}
