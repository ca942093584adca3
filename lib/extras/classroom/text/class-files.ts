import papaparse from 'papaparse'
import { withDefaultLauncher } from '../../../course/launcher.ts'
import { sanitize, truncate } from '../../../render/format/text.ts'
import { buildJunitSuite, type JunitSuite } from '../../../render/reporters/junit.ts'
import {
  arrangeColumns,
  formatLateTasks,
  formatStamp,
  getTaskHeading,
  headings,
  listColumns,
} from '../gradebook/columns.ts'
import { escapeCell, formulaStart } from '../gradebook/escapes.ts'
import { type GradebookRow, stampRow } from '../gradebook/gradebook.ts'
import type { AttemptHistory } from '../gradebook/policy.ts'
import type { ClassRecord, ClassTask } from '../records/records.ts'
import { type SkippedFile, skipReasonText } from '../records/skipped.ts'
import { describeMatch } from './class-wording.ts'

/** An error can quote any amount of a learner's text. */
const maxNoteLength = 1000

/** Without this, Excel reads a CSV file in a legacy encoding, and garbles accents. */
export const byteOrderMark = '\uFEFF'

export const gradesCsvHeader = `${byteOrderMark}learner,task,verdict,stars,failed,mistakes,note,match,match_percent\n`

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

export const attemptsCsvHeader = `${byteOrderMark}learner,task,folder,seed,late,verdict,counts\n`

/** One row for each of a learner's attempts. `results` are the ones that count. */
export function renderAttemptsRows(
  learner: string,
  { attempts, withdrawn }: AttemptHistory,
  results: ClassRecord[],
): string {
  const rows = [...attempts, ...withdrawn].map((attempt) => {
    const { task, source, seed, isLate, outcome } = attempt
    const verdict = outcome.kind === 'graded' ? outcome.report.verdict : outcome.kind
    const counts = results.includes(attempt) ? 'yes' : 'no'
    return [
      learner,
      task,
      source,
      String(seed),
      isLate ? 'yes' : '',
      verdict,
      withdrawn.includes(attempt) ? 'withdrawn' : counts,
    ]
  })
  return rows.length === 0 ? '' : renderCsv(rows)
}

/** One row for each learner. The stamp is last in any `order`, so that a sort that omits the last columns is noticed. */
export function renderGradebookCsv(tasks: ClassTask[], gradebook: GradebookRow[], order: string[]): string {
  const { name, id, total, late, stamp } = headings
  const own = gradebook.flatMap(({ typedTexts }) => [...typedTexts.keys()])
  const columns = [...arrangeColumns(listColumns(tasks, own), order), stamp]
  const rows = gradebook.map((row) => {
    const rowStamp = stampRow(row, tasks, gradebook.length)
    const cells = new Map([
      [name, joinLines(row.learner.name)],
      [id, row.learner.account?.id],
      [total, row.total?.toString()],
      [late, formatLateTasks(row.lateTasks)],
      ...row.typedTexts,
      ...tasks.map((task) => [getTaskHeading(task), rowStamp.grades.get(task.task)?.value] as const),
      [stamp, formatStamp(rowStamp)],
    ])
    return columns.map((column) => cells.get(column) ?? '')
  })
  // The teacher's own texts keep their line breaks.
  return byteOrderMark + renderMultilineCsv([columns, ...rows])
}

/** Empty if we don't know it. In Canvas, a Moodle ID would be another person's. */
export const getCanvasId = ({ learner: { account }, typedTexts }: GradebookRow): string =>
  typedTexts.get(headings.id) ?? (account?.platform === 'canvas' ? account.id : '')

/** Canvas takes a blank cell as erasing the grade, so this has one task, and only the learners who have a grade for it. */
export function renderCanvasCsv(task: ClassTask, tasks: ClassTask[], gradebook: GradebookRow[]): string {
  const { name, id, section } = headings
  const rows = gradebook.flatMap((row) => {
    const { learner, points, typedGrades, typedTexts } = row
    const grade = typedGrades.get(task.task)?.value === 'EX' ? 'EX' : points[tasks.indexOf(task)]
    if (grade === undefined) return []
    return [[learner.name, getCanvasId(row), typedTexts.get(section) ?? '', String(grade)]]
  })
  return byteOrderMark + renderCsv([[name, id, section, getTaskHeading(task)], ...rows])
}

export function renderSkippedCsv(files: SkippedFile[]): string {
  const rows = files.map(({ learner = '', path, reason }) => [learner, path, reason, skipReasonText[reason]])
  return byteOrderMark + renderCsv([['learner', 'file', 'reason', 'note'], ...rows])
}

/** Cells hold learners' text, so each becomes one line with no terminal escapes, formulas or workflow commands. */
export function renderCsv(rows: string[][]): string {
  return renderMultilineCsv(rows.map((row) => row.map(joinLines)))
}

function renderMultilineCsv(rows: string[][]): string {
  const cells = rows.map((row) => row.map(escapeCell))
  return `${papaparse.unparse(cells, { escapeFormulae: formulaStart, newline: '\n' })}\n`
}

const joinLines = (cell: string): string => sanitize(cell).replaceAll('\n', ' ')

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
