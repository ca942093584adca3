import { isUtf8 } from 'node:buffer'
import { constants, copyFileSync, existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { ignoreUserError, UserError } from '../../common/user-error.ts'
import { getLanguage, type Language } from '../track/languages.ts'
import { loadTrack } from '../track/load.ts'
import { readStub } from '../track/stubs.ts'
import type { Task } from '../track/task.ts'
import { addStubs } from './create.ts'
import { chooseProgram, findProgramFile, isTaskStarted, readEditTime } from './current-program.ts'
import { getErrorCode, withDiskErrors } from './disk-error.ts'
import { getImportBase, rebaseImports } from './import-paths.ts'
import { resolveLinks } from './paths.ts'
import { taskFilePath, type Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/** The files to write in place of a stub. `files` are the rest of a Go package, by their names. */
type Replacement = { text: string; files?: { path: string; text: string }[] }

/**
 * Replaces the task's own file in `language`, and makes that its current program. First saves any edits to
 * `<file>.backup-<n>`. Doesn't affect progress, or a program that's kept elsewhere, which other tasks may use too.
 */
export function resetTask(
  workspace: Workspace,
  task: Task,
  language: Language,
  at: string,
  { text, files = [] }: Replacement = { text: readStub(task, language) },
): { file: string; backups: string[] } {
  const file = taskFilePath(workspace, task, language)
  const isCurrent = findProgramFile(workspace, task) === file
  const others = files.map((other) => ({ path: join(dirname(file), other.path), text: other.text }))
  const edited = [
    ...(readEditTime(file, task) === undefined ? [] : [file]),
    ...others.map(({ path }) => path).filter((path) => existsSync(path)),
  ]
  const backups = edited.map((path) => withDiskErrors(path, () => backUpFile(path)))
  if (!isCurrent) addStubs(workspace, loadTrack(), language)
  for (const written of [...others, { path: file, text }])
    writeFileAtomic(workspace, written.path, written.text, { durable: true })
  // A stub has no time of an edit, so another program could take its place.
  if (findProgramFile(workspace, task) !== file) chooseProgram(workspace, task, file, at)
  return { file, backups }
}

/** While `task` is untouched, returns the task that its lesson starts from, if the learner has started that one in the same language. */
export function findStartingPoint(workspace: Workspace, task: Task, tasks: Task[]): Task | undefined {
  // This is only a suggestion, so an unreadable file must not keep the learner from reading the task.
  return ignoreUserError(() => {
    const from = tasks.find((other) => other.number === task.startsFrom)
    if (from === undefined || isTaskStarted(workspace, task) || !isTaskStarted(workspace, from))
      return undefined
    const language = getLanguage(findProgramFile(workspace, task))
    return findProgramFile(workspace, from) === taskFilePath(workspace, from, language) ? from : undefined
  })
}

/** Returns the learner's program for `from`, with the imports and types that it needs in the file of `to`. */
export function copyProgram(workspace: Workspace, from: Task, to: Task): string {
  if (from.number === to.number)
    throw new UserError(
      'same-task',
      `Can't start ${to.number} from itself. Specify another task with --from.`,
    )
  if (!isTaskStarted(workspace, from))
    throw new UserError(
      'not-started',
      `Can't start from ${from.number}: you haven't written any code for it. Specify a task that you've started.`,
    )
  const source = taskFilePath(workspace, from)
  const folder = dirname(taskFilePath({ folder: resolveLinks(workspace.folder) }, to))
  const text = rebaseImports(readSource(source, from), getImportBase(source), resolveLinks(folder))
  // The type argument selects the task's message types, as in `Node<'1.1'>`.
  return text.replace(/(\bNode<\s*['"])\d+\.\d+/g, (_, prefix) => prefix + to.number)
}

/** Rejects any encoding but UTF-8, because a guess could change the program's strings. Drops a byte order mark. */
function readSource(file: string, task: Task): string {
  const bytes = readFileSync(file)
  // Without a byte order mark, ASCII text in UTF-16 is valid UTF-8 with zero bytes.
  if (!isUtf8(bytes) || bytes.includes(0))
    throw new UserError(
      'not-utf8',
      `Can't copy ${task.number}: its file isn't UTF-8. It may be UTF-16 or Windows-1252. Save it as UTF-8, then try again.`,
    )
  return new TextDecoder().decode(bytes)
}

/** Copies a file to the first unused `<file>.backup-<n>` and returns that path. */
function backUpFile(file: string): string {
  for (let number = 1; ; number++) {
    const copy = `${file}.backup-${number}`
    try {
      // COPYFILE_EXCL keeps concurrent processes from overwriting each other's backups.
      copyFileSync(file, copy, constants.COPYFILE_EXCL)
      return copy
    } catch (error) {
      if (getErrorCode(error) !== 'EEXIST') throw error
    }
  }
}
