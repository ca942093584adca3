import { isUtf8 } from 'node:buffer'
import { constants, copyFileSync, readFileSync } from 'node:fs'
import { dirname } from 'node:path'
import { ignoreUserError, UserError } from '../../common/user-error.ts'
import { readStub } from '../track/stubs.ts'
import type { Task } from '../track/task.ts'
import { getErrorCode, withDiskErrors } from './disk-error.ts'
import { getImportBase, rebaseImports } from './import-paths.ts'
import { isTaskStarted } from './is-task-started.ts'
import { resolveLinks } from './paths.ts'
import { taskFilePath, type Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/** Replaces a task's file with `text`. First saves any edits to `<file>.backup-<n>`. Doesn't affect progress. */
export function resetTask(
  workspace: Workspace,
  task: Task,
  text = readStub(task),
): { file: string; backup?: string } {
  const file = taskFilePath(workspace, task)
  const backup = isTaskStarted(workspace, task) ? withDiskErrors(file, () => backUpFile(file)) : undefined
  writeFileAtomic(workspace, file, text, { durable: true })
  return backup === undefined ? { file } : { file, backup }
}

/** While `task` is untouched, returns the task that its lesson starts from, if the learner has started that one. */
export function findStartingPoint(workspace: Workspace, task: Task, tasks: Task[]): Task | undefined {
  // This is only a suggestion, so an unreadable file must not keep the learner from reading the task.
  return ignoreUserError(() => {
    if (isTaskStarted(workspace, task)) return undefined
    return tasks.find((other) => other.number === task.startsFrom && isTaskStarted(workspace, other))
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
