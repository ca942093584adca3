import { constants, copyFileSync, existsSync, readdirSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { getLanguage, type Language } from '../../common/language.ts'
import { ignoreUserError } from '../../common/user-error.ts'
import { loadTrack } from '../track/load.ts'
import { readStub } from '../track/stubs.ts'
import type { Task } from '../track/task.ts'
import { addStubs } from './create.ts'
import { findProgramFile, isTaskStarted, keepProgram, readEditTime } from './current-program.ts'
import { getErrorCode, withDiskErrors } from './disk-error.ts'
import { taskFilePath, type Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/** The files to write in place of a stub. `files` are the rest of a Go package, by their names. */
type Replacement = { text: string; files?: { path: string; text: string }[] }

/**
 * Replaces the task's own file in `language`. First saves any edits to `<file>.backup-<n>`. Doesn't affect progress,
 * the learner's choice of program, or a program that's kept elsewhere, which other tasks may use too.
 */
export function resetTask(
  workspace: Workspace,
  task: Task,
  language: Language,
  at: string,
  { text, files = [] }: Replacement = { text: readStub(task, language) },
): { file: string; backups: string[] } {
  const file = taskFilePath(workspace, task, language)
  const folder = dirname(file)
  // The rest of a Go package would be built with the new file.
  const siblings = language === 'go' && existsSync(folder) ? listGoSiblings(file) : []
  const edited = readEditTime(file, task) === undefined ? siblings : [file, ...siblings]
  const backups = edited.map((path) => withDiskErrors(path, () => backUpFile(path)))
  keepProgram(workspace, task, at)
  if (language === 'go' && !existsSync(file)) addStubs(workspace, loadTrack(), language)
  for (const path of siblings) withDiskErrors(path, () => rmSync(path))
  for (const other of files)
    writeFileAtomic(workspace, join(folder, other.path), other.text, { durable: true })
  writeFileAtomic(workspace, file, text, { durable: true })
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

function listGoSiblings(file: string): string[] {
  const paths = withDiskErrors(file, () => readdirSync(dirname(file))).map((name) =>
    join(dirname(file), name),
  )
  return paths.filter((path) => getLanguage(path) === 'go' && path !== file)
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
