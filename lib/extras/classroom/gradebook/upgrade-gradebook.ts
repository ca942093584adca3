import type { CsvRow } from '../intake/csv.ts'
import type { ClassManifest } from '../records/records.ts'
import {
  formatLateTasks,
  formatStamp,
  getTaskHeading,
  getTextKey,
  headings,
  type RowStamp,
} from './columns.ts'
import { defaultPoints, type GradebookRow, stampRow } from './gradebook.ts'

/** `rowCount` is the report's, and `findRow` returns what its saved results give for a row's learner. */
type SavedReport = {
  manifest: ClassManifest
  rowCount: number
  findRow(row: CsvRow): GradebookRow
  reject(row: CsvRow, index: number, advice: string): never
}

/**
 * Converts the rows of a gradebook that an earlier release wrote, and returns undefined for a current one. Anything that a
 * teacher typed stays. Our headings must be spelled as we write them.
 */
export function upgradeGradebook(header: CsvRow, rows: CsvRow[], report: SavedReport): CsvRow[] | undefined {
  const stampColumn = header.cells.indexOf(headings.stamp)
  if (stampColumn < 0)
    return report.manifest.hasEarlierGradebook ? addStamps(header, rows, report) : undefined
  const isOld = ({ cells }: CsvRow): boolean => /^r\w+ \d/.test(cells[stampColumn] ?? '')
  if (!rows.some(isOld)) return undefined
  const upgrade = (row: CsvRow): CsvRow => ({
    ...row,
    cells: row.cells.map((cell, index) =>
      index === stampColumn ? extendStamp(cell, report.findRow(row), report) : cell,
    ),
  })
  return [header, ...rows.map((row) => (isOld(row) ? upgrade(row) : row))]
}

/** 4.0.0 wrote stamps such as "r0a1b2c3d4e5f 1.1=10 1.2=5* +", where the plus stood for all of the row's texts. */
function extendStamp(
  stamp: string,
  { lateTasks, typedTexts }: GradebookRow,
  { manifest, rowCount }: SavedReport,
): string {
  return stamp
    .replace(/ ([\d.]+)=[\w.]*/g, (grade, number) => {
      const outOf = manifest.tasks.find(({ task }) => task === number)?.points ?? defaultPoints
      return `${grade}/${outOf}${lateTasks.includes(number) ? 'L' : ''}`
    })
    .replace(' ', ` #${manifest.isFinished ? rowCount : 0} `)
    .replace(/ \+$/, [...typedTexts].map(([heading, text]) => ` +${getTextKey(heading, text)}`).join(''))
}

/** 4.0.0 didn't require the stamps. Earlier releases had none, and had "Late" and "Late Tasks" for our one column. */
function addStamps(header: CsvRow, rows: CsvRow[], report: SavedReport): CsvRow[] {
  const hasLateColumn = header.cells.includes(headings.late)
  const [flagColumn, tasksColumn] = hasLateColumn
    ? []
    : ['Late', 'Late Tasks'].map((name) => header.cells.indexOf(name))
  const width = rows.reduce((max, { cells }) => Math.max(max, cells.length), header.cells.length)
  const convert = (
    row: CsvRow,
    isOurs: (cell: string, index: number) => boolean,
    late: string,
    stamp: string,
  ): CsvRow => {
    const cells = Array.from({ length: width }, (_, index) => row.cells[index] ?? '')
    const kept = cells.map((cell, index) => (isOurs(cell, index) ? '' : cell))
    return { ...row, cells: [...kept, ...(hasLateColumn ? [] : [late]), stamp] }
  }
  const converted = rows.map((row) => {
    const saved = report.findRow(row)
    const isLate = saved.lateTasks.length > 0
    // A spreadsheet may have saved a task's number as a date.
    const isOurs = (cell: string, index: number): boolean =>
      index === flagColumn
        ? cell === (isLate ? 'yes' : 'no')
        : index === tasksColumn && isLate && /^\d/.test(cell)
    return convert(
      row,
      isOurs,
      formatLateTasks(saved.lateTasks),
      formatStamp(recomputeStamp(header, row, saved, report)),
    )
  })
  const isRetired = (_: string, index: number): boolean =>
    [flagColumn, tasksColumn].includes(index) && converted.every(({ cells }) => cells[index] === '')
  return [convert(header, isRetired, headings.late, headings.stamp), ...converted]
}

/** What we wrote is what the saved attempts give, provided that the last run finished. */
function recomputeStamp(
  header: CsvRow,
  row: CsvRow,
  saved: GradebookRow,
  { manifest, rowCount, reject }: SavedReport,
): RowStamp {
  const stamp = stampRow(saved, manifest.tasks, manifest.isFinished ? rowCount : 0)
  for (const task of manifest.tasks) {
    const grade = stamp.grades.get(task.task)
    // Those releases wrote 0 for a learner who was in none of the task's exports.
    if (grade?.isTyped === false && !saved.learner.entries.some(({ tasks }) => tasks.includes(task.task)))
      grade.value = '0'
    if (manifest.isFinished) continue
    const index = header.cells.indexOf(getTaskHeading(task))
    if (!row.cells[index]) stamp.grades.delete(task.task)
    else if (row.cells[index] !== grade?.value)
      reject(
        row,
        index,
        "The last run didn't finish, so that may be your grade or an outdated one. Move the file away, and type your grades into the new one.",
      )
  }
  return stamp
}
