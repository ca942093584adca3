import { readFileSync, statSync } from 'node:fs'
import { basename, dirname, relative, resolve } from 'node:path'
import papaparse from 'papaparse'
import { UserError } from '../../common/user-error.ts'
import type { Task } from '../../course/track/task.ts'
import { withDiskErrors } from '../../course/workspace/disk-error.ts'
import { isWithin } from '../../runtime/isolation/files.ts'
import { formatFileName } from './export-names.ts'
import { Inventory, type SubmittedFile } from './inventory.ts'
import type { Roster } from './roster.ts'

/** A row of the `--map` file. `file` is relative to the class folder. */
export type MappingRow = { learner: string; task: Task; file: string }

/** Throws a UserError if the file is missing or malformed. */
export function readMapping(file: string, requireTask: (name: string) => Task): MappingRow[] {
  if (!statSync(file, { throwIfNoEntry: false })?.isFile())
    throw new UserError('no-file', `There is no file ${file}.`)
  const text = withDiskErrors(file, () => readFileSync(file, 'utf8'))
  const { data } = papaparse.parse<string[]>(text, { skipEmptyLines: 'greedy' })
  const rows = data.map((row) => row.map((cell) => formatFileName(Buffer.from(cell.trim()))))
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

/** Assigns the mapped files to their learners in `roster`, adding learners as needed. */
export function applyMapping(roster: Roster, rows: MappingRow[], folder: string, tempFolder: string): void {
  const known = roster.learners.flatMap(({ files }) => files)
  const targets = rows.map((row) => {
    const path = relative(folder, resolve(folder, row.file)).replaceAll('\\', '/')
    return { ...row, path, found: known.find((file) => file.path === path) }
  })
  for (const { learner: name, task, path, found } of targets) {
    const learner = roster.learners.find((other) => other.name === name) ?? { name, files: [], skipped: [] }
    if (!roster.learners.includes(learner)) roster.learners.push(learner)
    const othersFiles = targets.flatMap((other) =>
      other.learner !== name && other.found && other.found !== found ? [other.found.file] : [],
    )
    const root = found && findPrivateRoot(found, othersFiles)
    const inventory = new Inventory(tempFolder)
    // The teacher may name a file outside the class folder. Inside it, an unlisted path may cross a learner's symlink.
    const location = found?.file ?? resolve(folder, path)
    if (found && root) inventory.files.push({ ...found, root })
    else if (found || !isWithin(folder, location))
      inventory.addCopies([{ path, name: basename(location), location: Buffer.from(location) }])
    else inventory.skipped.push({ path, reason: 'not-found' })
    learner.skipped.unshift(...inventory.skipped)
    learner.mapped ??= new Map()
    learner.mapped.set(task, [...(learner.mapped.get(task) ?? []), ...inventory.files])
  }
}

/** The outermost folder around a file that holds nothing mapped to another learner. */
function findPrivateRoot({ file, root }: SubmittedFile, othersFiles: string[]): string | undefined {
  let outermost: string | undefined
  for (let folder = dirname(file); isWithin(root, folder); folder = dirname(folder))
    if (!othersFiles.some((other) => isWithin(folder, other))) outermost = folder
  return outermost
}
