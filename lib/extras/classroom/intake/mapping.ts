import { UserError } from '../../../common/user-error.ts'
import type { Task } from '../../../course/track/task.ts'
import { readCsv } from './csv.ts'
import { formatFileName } from './export-names.ts'

/** A row of the `--map` file. `file` is relative to the class folder. */
export type MappingRow = { learner: string; task: Task; file: string }

/** Throws a UserError if the file is missing or malformed. */
export function readMapping(file: string, requireTask: (name: string) => Task): MappingRow[] {
  const rows = readCsvRows(file)
  const hasHeader = rows[0]?.join().toLowerCase() === 'learner,task,file'
  return rows.slice(hasHeader ? 1 : 0).map((row) => {
    const [learner, task, program] = row
    if (learner && task && program && row.length === 3)
      return { learner, task: requireTask(task), file: program }
    throw new UserError(
      'no-mapping',
      `${file} should have rows like "ada,1.1,ada/main.ts", but has "${row.join()}".`,
    )
  })
}

/** Cells are encoded like file names, so they're safe to print. Throws a UserError if the file is missing. */
export function readCsvRows(file: string): string[][] {
  return readCsv(file).map(({ cells }) => cells.map((cell) => formatFileName(Buffer.from(cell))))
}
