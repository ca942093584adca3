import { basename, relative, resolve } from 'node:path'
import { groupBy } from '../../../common/collections.ts'
import { UserError } from '../../../common/user-error.ts'
import type { Task } from '../../../course/track/task.ts'
import type { ClassMap } from '../records/records.ts'
import { type CsvRow, readCsv } from './csv.ts'
import { formatFileName } from './export-names.ts'
import type { Roster } from './roster.ts'

/** A row of the `--map` file. `file` is relative to the class folder. */
export type MappingRow = { learner: string; task: Task; file: string }

const headings = ['learner', 'task', 'file']

/** Without a header, the columns are in the order of `headings`. Throws a UserError if the file is missing or malformed. */
export function readMapping(file: string, requireTask: (name: string) => Task): MappingRow[] {
  const rows = readPrintableRows(file)
  const findColumns = ({ cells }: CsvRow): number[] =>
    headings.map((heading) => cells.findIndex((cell) => cell.toLowerCase() === heading))
  // A title or a note has fewer cells than a row of the table.
  const first = rows.find(({ cells }) => cells.filter(Boolean).length >= headings.length)
  const header = first && !findColumns(first).includes(-1) ? first : undefined
  const columns = header ? findColumns(header) : [0, 1, 2]
  return rows.slice(header ? rows.indexOf(header) + 1 : 0).map(({ number, cells }) => {
    const [learner, task, program] = columns.map((column) => cells[column])
    const reject = (problem: string): never => {
      throw new UserError('no-mapping', `Row ${number} of ${file} is "${cells.join()}". ${problem}`)
    }
    if (!learner || !task || !program || (!header && cells.slice(headings.length).some(Boolean)))
      return reject(
        'Expected a row like "ada,1.1,ada/main.ts". ' +
          'For other columns, or another order, add a header that has "learner", "task" and "file".',
      )
    if (isGarbled(learner + program)) reject("It isn't UTF-8 text. Save the file as CSV UTF-8.")
    try {
      return { learner, task: requireTask(task), file: program }
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      return reject(error.message)
    }
  })
}

/** What the report saves of a run's `--map`, so that a later one can withdraw the attempts of a wrong row. */
export function describeMaps(
  mapping: MappingRow[],
  { learners }: Roster,
  tasks: Task[],
  folder: string,
): ClassMap[] {
  const owners = Object.fromEntries(
    learners.flatMap(({ id, uploads }) => uploads.map(({ path }) => [path, id])),
  )
  return tasks.map((task) => {
    const byLearner = groupBy(
      mapping.filter((row) => row.task === task),
      ({ learner }) => learner,
    )
    const rows = learners.flatMap(({ id, name, uploads }) => {
      const files = byLearner.get(name)?.map((row) => normalizeMappedPath(folder, row.file))
      if (files === undefined) return uploads.length === 0 ? { learner: id, file: '' } : []
      return files.sort().map((file) => ({ learner: id, file }))
    })
    return { source: basename(folder), task: task.number, rows, owners }
  })
}

export const normalizeMappedPath = (folder: string, file: string): string =>
  relative(folder, resolve(folder, file)).replaceAll('\\', '/')

/** Cells are encoded like file names, so they're safe to print. Throws a UserError if the file is missing. */
function readPrintableRows(file: string): CsvRow[] {
  return readCsv(file).map(({ number, cells }) => ({
    number,
    cells: cells.map((cell) => formatFileName(Buffer.from(cell))),
  }))
}

/** Whether decoding replaced a character, because the file was saved in an encoding like Windows-1252. */
export const isGarbled = (text: string): boolean => text.includes('\uFFFD')
