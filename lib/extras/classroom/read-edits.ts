// Finds what a teacher changed in gradebook.csv. Each edit counts, is kept as text, or throws an error that names its cell.
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { sum } from '../../common/collections.ts'
import { formatList } from '../../common/format.ts'
import { UserError } from '../../common/user-error.ts'
import { sanitize } from '../../render/format/text.ts'
import {
  formatLateTasks,
  getRowKey,
  getTaskHeading,
  getTextKey,
  gradebookFile,
  headings,
  listColumns,
  parseStamp,
  type RowStamp,
} from './gradebook/columns.ts'
import { toWrittenText } from './gradebook/escapes.ts'
import { buildGradebookRow, defaultPoints, type GradebookRow } from './gradebook/gradebook.ts'
import { selectResult } from './gradebook/policy.ts'
import { hasId, indexLearners, isSameId, type LearnerFinder } from './gradebook/row-names.ts'
import type { TypedCells } from './gradebook/typed-cells.ts'
import { upgradeGradebook } from './gradebook/upgrade-gradebook.ts'
import { type CsvRow, readCsv } from './intake/csv.ts'
import { type ClassLearner, listLearners } from './intake/learners.ts'
import { isGarbled } from './intake/mapping.ts'
import type { ClassManifest, ClassTask } from './records/records.ts'
import type { ReportFolder } from './report-folder.ts'

export type GradebookEdits = {
  typed: TypedCells
  /** If set, the file must be rewritten before the grades change, or its edits can't be found again. */
  isUpgraded: boolean
  /** Whether the stamps mark every typed cell. Until they do, undoing an edit makes the file look unedited. */
  isStamped: boolean
  /** What to tell the teacher once the file is rewritten. */
  notices: string[]
}

type Report = { folder: ReportFolder; manifest: ClassManifest; typed: TypedCells; learners: ClassLearner[] }
type Sheet = Report & { path: string; columns: string[]; isUpgraded: boolean }
type SheetRow = Sheet & { row: CsvRow; learner: ClassLearner; stamp: RowStamp }

const undoAdvice = 'Undo the change, or move the file away and type your latest edits into the new one.'

/**
 * Returns the report's typed cells, with the edits in its gradebook applied. It writes nothing, and reading the same file
 * twice gives the same result. `nextTasks` have the points that the grades will be exported with.
 */
export function readEdits(
  folder: ReportFolder,
  manifest: ClassManifest,
  nextTasks = manifest.tasks,
): GradebookEdits {
  const report = { folder, manifest, typed: folder.readTypedCells(), learners: listLearners(manifest) }
  const path = join(folder.path, gradebookFile)
  const [header, ...rows] = existsSync(path) ? readCsv(path) : []
  const sheetRows = header ? readSheet(report, path, header, rows) : []
  for (const sheetRow of sheetRows) {
    readGrades(sheetRow)
    readTexts(sheetRow)
  }
  checkIds(report, sheetRows)
  checkPoints(report, path, sheetRows, nextTasks)
  return {
    typed: report.typed,
    isUpgraded: sheetRows[0]?.isUpgraded ?? false,
    isStamped: sheetRows.every(isRowStamped),
    notices: describeRestored(path, sheetRows),
  }
}

/** We can't tell a spreadsheet's reformatting of a number from an edit, so we name the cells that we restore. */
function describeRestored(path: string, rows: SheetRow[]): string[] {
  const cells = rows.flatMap((at) => {
    const { typed, learner, stamp, columns, row } = at
    const saved = typed.find(learner, 'text', headings.id)
    const id = saved && !saved.isCleared ? saved.value : learner.account?.id
    return Object.entries({ [headings.name]: learner.name, [headings.id]: id }).flatMap(([heading, kept]) => {
      const value = getCell(at, heading)
      const isEdited = value !== kept && !stamp.textKeys.includes(getTextKey(heading, value))
      if (!kept || !isEdited || !isSameId(kept, value)) return []
      return `"${value}" to "${kept}" in cell ${nameCell(row, columns.indexOf(heading))}`
    })
  })
  if (cells.length === 0) return []
  return [
    sanitize(
      `A spreadsheet seems to have reformatted numbers in ${path}, so we restored ${formatList(cells, 20)}. ` +
        'If you meant to change an ID that you typed, clear it, run the command again, and type the new one.',
    ),
  ]
}

const isRowStamped = ({ typed, learner, stamp }: SheetRow): boolean =>
  typed
    .list(learner)
    .every(({ kind, column, value }) =>
      kind === 'grade'
        ? stamp.grades.get(column)?.isTyped
        : stamp.textKeys.includes(getTextKey(column, value)),
    )

/** Checks that the file has every row and column that we wrote, and records the order of the columns. */
function readSheet(report: Report, path: string, first: CsvRow, others: CsvRow[]): SheetRow[] {
  const { manifest, learners, typed } = report
  const ours = [...listColumns(manifest.tasks), headings.stamp]
  const normalize = (heading: string): string => heading.toLowerCase().replace(/[\s_]+/g, ' ')
  const cells = first.cells.map(
    (cell) => ours.find((name) => normalize(name) === normalize(cell)) ?? toWrittenText(cell),
  )
  for (const [index, heading] of cells.entries())
    if (heading !== '' && cells.indexOf(heading) < index)
      reject({ path, row: first }, index, 'Another column has the same heading.')
    else if (isGarbled(heading)) reject({ path, row: first }, index, garbledAdvice)
  const requireColumns = (columns: string[], required: string[]): void => {
    const missing = required.find((heading) => !columns.includes(heading))
    if (missing === undefined) return
    // The column was renamed if a heading is new, and otherwise deleted.
    const renamed = cells.findIndex(
      (cell) => cell !== '' && !ours.includes(cell) && !typed.columns.includes(cell),
    )
    const index =
      renamed >= 0 && ours.includes(cells[ours.indexOf(missing)] ?? '') ? renamed : ours.indexOf(missing)
    reject({ path, row: first }, index, `The first row needs the heading "${missing}". ${undoAdvice}`)
  }
  requireColumns(cells, [headings.name])

  const findLearner = indexLearners(learners, manifest)
  const identify = (row: CsvRow): ClassLearner => requireLearner({ path, row, columns: cells }, findLearner)
  const findRow = (row: CsvRow): GradebookRow => readGradebookRow(report, identify(row))
  const upgraded = upgradeGradebook({ ...first, cells }, others, {
    manifest,
    rowCount: learners.length,
    findRow,
    reject: (row, index, advice) => reject({ path, row }, index, advice),
  })
  const [{ cells: columns } = first, ...rows] = upgraded ?? [{ ...first, cells }, ...others]
  requireColumns(columns, Object.values(headings))
  const sheetRows = matchStamps(
    { ...report, path, columns, isUpgraded: upgraded !== undefined },
    rows,
    identify,
  )
  const tasks = manifest.tasks.filter(({ task }) => sheetRows.some(({ stamp }) => stamp.grades.has(task)))
  requireColumns(columns, tasks.map(getTaskHeading))
  const order = columns.filter((column) => column !== '' && column !== headings.stamp)
  typed.columns = order.join() === listColumns(tasks).join() ? [] : order
  return sheetRows
}

const garbledAdvice =
  'The file isn\'t UTF-8, so some letters are lost. Restore them, and save it as "CSV UTF-8".'

function requireLearner(
  at: Pick<SheetRow, 'path' | 'row' | 'columns'>,
  findLearner: LearnerFinder,
): ClassLearner {
  const name = getCell(at, headings.name)
  const advice = /[?\uFFFD]/.test(name)
    ? garbledAdvice
    : 'That name matches no single learner. Restore it. If you added the row, delete it: only learners who submitted have one.'
  return findLearner(name, getCell(at, headings.id)) ?? reject(at, at.columns.indexOf(headings.name), advice)
}

/** A row's name and its stamp each say whose row it is. They disagree after a sort of only some columns. */
function matchStamps(sheet: Sheet, rows: CsvRow[], identify: (row: CsvRow) => ClassLearner): SheetRow[] {
  const { learners, columns, path } = sheet
  const nameColumn = columns.indexOf(headings.name)
  const byKey = new Map(learners.flatMap((learner) => learner.ids.map((id) => [getRowKey(id), learner])))
  const seen = new Set<string>()
  const sheetRows = rows.map((row) => {
    const at = { ...sheet, row }
    const learner = identify(row)
    const stamp = parseStamp(getCell(at, headings.stamp))
    const owner = stamp && byKey.get(stamp.key)
    if (!stamp || !owner)
      reject(at, columns.indexOf(headings.stamp), `That column must stay as we wrote it. ${undoAdvice}`)
    if (owner !== learner)
      reject(
        at,
        nameColumn,
        `The row's "${headings.stamp}" is that of ${owner.name}. Restore the name, and sort only whole rows.`,
      )
    if (seen.has(stamp.key)) reject(at, nameColumn, 'An earlier row has the same learner.')
    seen.add(stamp.key)
    return { ...at, learner, stamp }
  })
  const missing = learners.filter(({ ids }) => !ids.some((id) => seen.has(getRowKey(id))))
  const hasLostRows =
    rows.length === 0
      ? sheet.manifest.isFinished
      : sheetRows.some(({ stamp }) => stamp.rowCount > rows.length)
  if (hasLostRows && missing.length > 0)
    reject(
      { path, row: { number: (rows.at(-1)?.number ?? 1) + 1, cells: [] } },
      nameColumn,
      `The rows end there, without ${formatList(
        missing.map(({ name }) => name),
        20,
      )}. ${undoAdvice} To withhold a grade, clear its cell.`,
    )
  return sheetRows
}

function readGrades(sheetRow: SheetRow): void {
  const { manifest, columns, row, stamp } = sheetRow
  const values: string[] = []
  for (const task of manifest.tasks) {
    const index = columns.indexOf(getTaskHeading(task))
    if (index < 0) continue
    const value = parseGrade(row.cells[index] ?? '')
    if (value === undefined)
      reject(sheetRow, index, 'Expected points with up to two decimals, EX for excused work, or nothing.')
    if (stamp.grades.has(task.task)) values.push(value)
    applyGrade(sheetRow, index, task, value)
  }
  // The total may be that of the grades as we wrote them. After an edit, it may also be the new one, or cleared.
  const written = [...stamp.grades.values()].map(({ value }) => value)
  const totals = [written, ...(written.join() === values.join() ? [] : [values, ['']])].map(formatTotal)
  const total = parseGrade(getCell(sheetRow, headings.total))
  if (!totals.some((allowed) => allowed === total))
    reject(
      sheetRow,
      columns.indexOf(headings.total),
      `That column is the sum of the tasks, and we wrote "${totals[0]}". Restore that, and type the grade in a task's column.`,
    )
}

const formatTotal = (grades: string[]): string =>
  grades.every((grade) => /\d/.test(grade)) ? String(Number(sum(grades.map(Number)).toFixed(2))) : ''

function applyGrade(
  sheetRow: SheetRow,
  index: number,
  { task, points = defaultPoints }: ClassTask,
  value: string,
): void {
  const { folder, typed, learner, stamp } = sheetRow
  const before = stamp.grades.get(task) ?? { value: '', outOf: points, isTyped: false }
  const saved = typed.find(learner, 'grade', task)
  const current = saved?.isCleared ? undefined : saved
  const isOverruled = current && !current.isFromShard && getRowKey(current.learner) === stamp.key
  const mayBeOutdated = value === before.value || (value === '' && !before.isTyped)
  if (mayBeOutdated && isOverruled && current.value !== value)
    reject(
      sheetRow,
      index,
      `You changed that cell to "${current.value}" after this copy was opened, so the two disagree. ` +
        'Type that again, run the command, and make any correction in the new file.',
    )
  // A typed grade that the report lacks came with a gradebook from another folder.
  if (value === before.value && (!before.isTyped || current || saved?.isFromShard)) return
  if (value === '' && before.isTyped && before.value !== '') typed.clear(learner, 'grade', task)
  else if (value !== current?.value) {
    const attempts = learner.entries.flatMap(({ id }) => folder.listAttempts(id))
    typed.set(learner, { kind: 'grade', column: task, value, outOf: before.outOf, attempts })
  }
}

/** Canvas would give two rows' grades to one person. */
function checkIds({ learners, typed }: Report, rows: SheetRow[]): void {
  const findTyped = (learner: ClassLearner): string | undefined => {
    const cell = typed.find(learner, 'text', headings.id)
    return cell?.isCleared ? undefined : cell?.value
  }
  const byId = Map.groupBy(learners, (learner) => findTyped(learner) ?? learner.account?.id)
  for (const row of rows) {
    const id = findTyped(row.learner)
    const other = id === undefined ? undefined : byId.get(id)?.find((learner) => learner !== row.learner)
    if (other)
      reject(
        row,
        row.columns.indexOf(headings.id),
        `${other.name} has that ID too. Correct or clear it. If they're one person, keep the ID in one row, and type the grades there.`,
      )
  }
}

/** Only the teacher knows whether a typed 1 is still 1 point when a pass earns 100. */
function checkPoints(
  { manifest, typed, learners }: Report,
  path: string,
  rows: SheetRow[],
  nextTasks: ClassTask[],
): void {
  for (const task of manifest.tasks) {
    const { points = defaultPoints } = task
    const next = nextTasks.find((other) => other.task === task.task)?.points ?? points
    const grades = learners.flatMap((learner) => {
      const { value, outOf = points, isCleared } = typed.find(learner, 'grade', task.task) ?? {}
      if (isCleared || outOf === next || !(Number(value) > 0)) return []
      const at = rows.find((row) => row.learner === learner)
      const index = at?.columns.indexOf(getTaskHeading(task)) ?? -1
      return `${value} of ${outOf} for ${learner.name}${at && index >= 0 ? ` in cell ${nameCell(at.row, index)}` : ''}`
    })
    if (grades.length > 0)
      throw new UserError(
        'typed-for-other-points',
        sanitize(
          `Can't use the grades in ${path} with ${next} points for task ${task.task}, because you typed ${formatList(grades, 20)}. ` +
            `That file is unchanged. Clear those grades, run the command again, and then type them out of ${next}${manifest.shard ? ' into the merged gradebook' : ''}.`,
        ),
      )
  }
}

export function readGradebookRow(
  { folder, manifest, typed }: Omit<Report, 'learners'>,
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
  for (const { kind, column } of typed.list(learner))
    if (kind === 'text' && (others.has(column) || (hadText(stamp, column) && !columns.includes(column))))
      typed.clear(learner, kind, column)
  for (let index = 0; index < Math.max(columns.length, row.cells.length); index++)
    if (!others.has(columns[index] ?? '')) applyText(sheetRow, index)
}

/** A copy from before the row had a text didn't clear that text. */
const hadText = ({ textKeys }: RowStamp, column: string): boolean =>
  textKeys.some((key) => key.startsWith(getTextKey(column)))

function applyText(sheetRow: SheetRow, index: number): void {
  const { typed, learners, columns, row, learner, stamp } = sheetRow
  const column = columns[index] ?? ''
  const value = toWrittenText(row.cells[index] ?? '')
  const isId = column === headings.id
  const saved = typed.find(learner, 'text', column)
  if (saved && !saved.isCleared && (isId ? isSameId(saved.value, value) : saved.value === value)) return
  if (saved?.isFromShard && stamp.textKeys.includes(getTextKey(column, value))) return
  const late = formatLateTasks([...stamp.grades].flatMap(([task, { isLate }]) => (isLate ? task : [])))
  const written = new Map([
    [headings.id, learner.account?.id],
    [headings.late, late],
  ]).get(column)
  if (value === '' || value === written || (isId && hasId(learner, value))) {
    if (hadText(stamp, column)) typed.clear(learner, 'text', column)
    else if (value === '' && written)
      reject(sheetRow, index, `We wrote "${written}" there. Restore that, or type other text.`)
    return
  }
  if (isGarbled(value)) reject(sheetRow, index, garbledAdvice)
  if (column === '') reject(sheetRow, index, 'Give its column a heading.')
  if (isId && learner.account && learners.some((other) => hasId(other, value)))
    reject(sheetRow, index, "That is another learner's ID. Restore it, and sort only whole rows.")
  typed.set(learner, { kind: 'text', column, value, attempts: [] })
}

const getCell = ({ row, columns }: Pick<SheetRow, 'row' | 'columns'>, heading: string): string =>
  row.cells[columns.indexOf(heading)] ?? ''

function nameCell(row: CsvRow, index: number): string {
  const getLetters = (column: number): string =>
    (column < 26 ? '' : getLetters(Math.floor(column / 26) - 1)) + String.fromCharCode(65 + (column % 26))
  return `${getLetters(index)}${row.number}`
}

function reject({ path, row }: Pick<SheetRow, 'path' | 'row'>, index: number, advice: string): never {
  throw new UserError(
    'unclear-edit',
    sanitize(
      `Can't understand "${row.cells[index] ?? ''}" in cell ${nameCell(row, index)} of ${path}, so that file is unchanged. ${advice}`,
    ),
  )
}
