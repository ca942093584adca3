// Finds what a teacher changed in gradebook.csv.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { sum } from '../../common/collections.ts'
import { UserError } from '../../common/user-error.ts'
import { sanitize } from '../../render/format/text.ts'
import {
  getRowKey,
  getTaskHeading,
  gradebookFile,
  headings,
  lateTasksPattern,
  parseStamp,
  type RowStamp,
} from './gradebook/columns.ts'
import { buildGradebookRow, type GradebookRow, stampRow } from './gradebook/gradebook.ts'
import { selectResult } from './gradebook/policy.ts'
import type { TypedCells } from './gradebook/typed-cells.ts'
import { upgradeGradebook } from './gradebook/upgrade-gradebook.ts'
import { type CsvRow, readCsv } from './intake/csv.ts'
import { type ClassLearner, listLearners } from './intake/learners.ts'
import { isGarbled } from './intake/mapping.ts'
import type { ClassManifest } from './records/records.ts'
import type { ReportFolder } from './report-folder.ts'

/** `isStamped` is false if a row lacked its stamp, so that its edits can't be found again once the grades change. */
export type GradebookEdits = { typed: TypedCells; isStamped: boolean }

type Sheet = {
  folder: ReportFolder
  manifest: ClassManifest
  typed: TypedCells
  path: string
  columns: string[]
}

type SheetRow = Sheet & { row: CsvRow; learner: ClassLearner; stamp: RowStamp | undefined }

/**
 * Returns the report's typed cells, with the edits in its gradebook applied. It writes nothing, and reading the same file
 * twice gives the same result. Throws a UserError that names a cell if it can't understand an edit.
 */
export function readEdits(folder: ReportFolder, manifest: ClassManifest): GradebookEdits {
  const typed = folder.readTypedCells()
  const path = join(folder.path, gradebookFile)
  const [header, ...rows] = existsSync(path) ? upgradeGradebook(readCsv(path)) : []
  if (header === undefined) return { typed, isStamped: true }
  const ours = [...Object.values(headings), ...manifest.tasks.map(getTaskHeading)]
  const columns = header.cells.map((cell) => ours.find((name) => normalize(name) === normalize(cell)) ?? cell)
  const sheet: Sheet = { folder, manifest, typed, path, columns }
  if (!columns.includes(headings.name))
    reject({ path, row: header }, 0, `The first row should have the headings, such as "${headings.name}".`)
  const repeated = columns.findIndex((name, index) => name !== '' && columns.indexOf(name) < index)
  if (repeated >= 0) reject({ path, row: header }, repeated, 'Another column has the same heading.')

  const learners = listLearners(manifest)
  const byKey = new Map(learners.flatMap((learner) => learner.ids.map((id) => [getRowKey(id), learner])))
  const byName = new Map(learners.map((learner) => [learner.name, learner]))
  const nameColumn = columns.indexOf(headings.name)
  const seen = new Set<string>()
  let isStamped = true
  for (const row of rows) {
    const name = row.cells[nameColumn] ?? ''
    const stampText = row.cells[columns.indexOf(headings.stamp)]
    const stamp = stampText ? parseStamp(stampText) : undefined
    // We write an apostrophe before a name that looks like a formula.
    const named = byName.get(name) ?? byName.get(name.replace(/^'/, ''))
    const learner = stamp ? byKey.get(stamp.key) : (named ?? findRespelled(learners, name))
    if (learner === undefined && stamp && named)
      reject(
        { path, row },
        columns.indexOf(headings.stamp),
        'That column must stay as we wrote it. Undo the change.',
      )
    if (learner === undefined) reject({ path, row }, nameColumn, describeUnknownName(name))
    if (!mayBeSameName(learner, name) || (named && named !== learner))
      reject(
        { path, row },
        nameColumn,
        `The row's "${headings.stamp}" is that of ${learner.name}. Restore the name, and sort only whole rows.`,
      )
    const key = stamp?.key ?? learner.name
    if (seen.has(key)) reject({ path, row }, nameColumn, 'An earlier row has the same learner.')
    seen.add(key)
    isStamped &&= stamp !== undefined
    readGrades({ ...sheet, row, learner, stamp })
    readTexts({ ...sheet, row, learner, stamp })
  }
  return { typed, isStamped }
}

const normalize = (heading: string): string => heading.toLowerCase().replace(/[\s_]+/g, ' ')

function describeUnknownName(name: string): string {
  return /[?\uFFFD]/.test(name)
    ? 'The name lost letters when the file was saved. Restore it, and save the file as "CSV UTF-8".'
    : 'The report has no such learner. A learner who submitted nothing has no row, so delete this one.'
}

/** Finds the only learner whose name a spreadsheet may have saved as `cell`: as a number, or in a legacy encoding. */
function findRespelled(learners: ClassLearner[], cell: string): ClassLearner | undefined {
  const respell = (name: string): string =>
    /^\d+$/.test(name) ? String(Number(name)) : name.replace(/[^ -~]+|\?+/g, '?')
  const [learner, ...others] = learners.filter(({ name }) => respell(name) === respell(cell))
  return others.length === 0 ? learner : undefined
}

/** A spreadsheet may turn "007" into 7, or lose the letters that its encoding lacks. We may have dropped an assignment's name. */
function mayBeSameName({ name, entries }: ClassLearner, cell: string): boolean {
  const getLetters = (text: string): string => text.toLowerCase().replace(/[^a-z]/g, '')
  const names = [name, ...entries.map((entry) => entry.name)]
  return names.some((own) => /[^ -~]|^[^a-z]*$/i.test(own) || getLetters(cell).endsWith(getLetters(own)))
}

function readGrades(sheetRow: SheetRow): void {
  const { manifest, columns, row, stamp } = sheetRow
  const written = (stamp ?? recomputeStamp(sheetRow)).grades
  const values: string[] = []
  for (const task of manifest.tasks) {
    const index = columns.indexOf(getTaskHeading(task))
    if (index < 0) continue
    const value = parseGrade(row.cells[index] ?? '')
    if (value === undefined)
      reject(sheetRow, index, 'Expected points with up to two decimals, EX for excused work, or nothing.')
    values.push(value)
    const before = written.get(task.task) ?? { value: '', isTyped: false }
    applyGrade(sheetRow, { index, task: task.task, value, before })
  }
  if (stamp || manifest.isFinished) checkTotal(sheetRow, values, written)
}

/** `before` is what we wrote in the cell, and `value` is what it has now. */
type GradeCell = { index: number; task: string; value: string; before: { value: string; isTyped: boolean } }

function applyGrade(sheetRow: SheetRow, { index, task, value, before }: GradeCell): void {
  const { folder, manifest, typed, learner, stamp } = sheetRow
  const current = typed.find(learner, 'grade', task)
  const isOverruled = current && !current.isFromShard && getRowKey(current.learner) === stamp?.key
  const mayBeOutdated = value === before.value || (value === '' && !before.isTyped)
  if (mayBeOutdated && isOverruled && current.value !== value)
    reject(
      sheetRow,
      index,
      `You changed that cell to "${current.value}" after this copy was opened, so the two disagree. ` +
        'Delete the row, run the command again, and type any correction into the new file.',
    )
  // A typed grade that the report lacks came with a gradebook from another folder.
  if (value === before.value && (!before.isTyped || current)) return
  if (stamp === undefined && !manifest.isFinished) {
    if (value === '') return
    reject(
      sheetRow,
      index,
      "The last run didn't finish, so that may be your grade or an outdated one. Move the file away, and type your grades into the new one.",
    )
  }
  if (value === '' && before.isTyped && before.value !== '') typed.delete(learner, 'grade', task)
  else if (value !== current?.value) {
    const attempts = learner.entries.flatMap(({ id }) => folder.listAttempts(id))
    typed.set(learner, { kind: 'grade', column: task, value, attempts })
  }
}

/** The total may be the sum of the row's grades, as they are or as we wrote them. */
function checkTotal(sheetRow: SheetRow, values: string[], written: RowStamp['grades']): void {
  const totalColumn = sheetRow.columns.indexOf(headings.total)
  const total = parseGrade(sheetRow.row.cells[totalColumn] ?? '')
  const sums = [values, [...written.values()].map(({ value }) => value)].map((all) =>
    sum(all.map((value) => Number(value) || 0)).toFixed(2),
  )
  if (total !== '' && !sums.includes(Number(total).toFixed(2)))
    reject(
      sheetRow,
      totalColumn,
      "That column is the sum of the tasks. Clear the cell, and type the grade in a task's column.",
    )
}

/** Without a stamp, what we wrote is what the saved attempts give. */
function recomputeStamp({ folder, manifest, typed, learner }: SheetRow): RowStamp {
  const stamp = stampRow(readGradebookRow({ folder, manifest, typed }, learner), manifest.tasks)
  for (const [task, grade] of manifest.hasAbsentZeros ? stamp.grades : [])
    if (!grade.isTyped && !learner.entries.some(({ tasks }) => tasks.includes(task))) grade.value = '0'
  return stamp
}

export function readGradebookRow(
  { folder, manifest, typed }: Pick<Sheet, 'folder' | 'manifest' | 'typed'>,
  learner: ClassLearner,
): GradebookRow {
  const history = folder.readHistory(learner, manifest)
  const records = manifest.tasks.map((task) => selectResult(learner, task, history))
  return buildGradebookRow(learner, manifest.tasks, records, typed)
}

/** Returns the grade as we write it. A third decimal is rejected, because "1,000" may mean one or a thousand. */
function parseGrade(cell: string): string | undefined {
  if (/^(EX)?$/i.test(cell)) return cell.toUpperCase()
  return /^(\d{1,8}([.,]\d{1,2})?|[.,]\d{1,2})$/.test(cell)
    ? String(Number(cell.replace(',', '.')))
    : undefined
}

/** Keeps an ID, a section, and the teacher's own columns, such as comments. */
function readTexts(sheetRow: SheetRow): void {
  const { manifest, typed, columns, row, learner, stamp } = sheetRow
  const others = new Set([
    headings.name,
    headings.total,
    headings.stamp,
    ...manifest.tasks.map(getTaskHeading),
  ])
  for (let index = 0; index < Math.max(columns.length, row.cells.length); index++) {
    const column = columns[index] ?? ''
    const value = row.cells[index] ?? ''
    // A copy from before the row had any text didn't clear that text.
    if (
      others.has(column) ||
      (stamp?.hasTexts === false && (value === '' || isOurText(learner, column, value)))
    )
      continue
    if (value === '' || isOurText(learner, column, value)) typed.delete(learner, 'text', column)
    else if (isGarbled(column + value))
      reject(
        sheetRow,
        index,
        'The file isn\'t UTF-8, so some letters are unreadable. Save it as "CSV UTF-8".',
      )
    else if (column === '') reject(sheetRow, index, 'Give its column a heading.')
    else if (value !== typed.find(learner, 'text', column)?.value)
      typed.set(learner, { kind: 'text', column, value, attempts: [] })
  }
}

function isOurText({ entries, account }: ClassLearner, column: string, value: string): boolean {
  if (column === headings.late) return lateTasksPattern.test(value)
  const ids = [account, ...entries.map((entry) => entry.account)].flatMap((known) => known?.id ?? [])
  // Excel rounds a long ID, as in 1.23457E+13.
  return column === headings.id && ids.some((id) => Number(id) === Number(value) || /\dE\+\d/.test(value))
}

function reject({ path, row }: Pick<SheetRow, 'path' | 'row'>, index: number, advice: string): never {
  const getLetters = (column: number): string =>
    (column < 26 ? '' : getLetters(Math.floor(column / 26) - 1)) + String.fromCharCode(65 + (column % 26))
  const cell = `${getLetters(index)}${row.number}`
  throw new UserError(
    'unclear-edit',
    sanitize(
      `Can't understand "${row.cells[index] ?? ''}" in cell ${cell} of ${path}, so that file is unchanged. ${advice}`,
    ),
  )
}
