/*
 * A task can have several programs: its file in each language, and any Go file that the learner has graded for it. The
 * current one is the one that they chose last or, until they choose, the one that has a result.
 */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { relative, resolve, sep } from 'node:path'
import { getLanguage, type Language, languages } from '../../common/language.ts'
import { maxSourceBytes } from '../../common/source-size.ts'
import { ignoreUserError } from '../../common/user-error.ts'
import { isUntouchedStub } from '../track/stubs.ts'
import type { Task } from '../track/task.ts'
import { createNotAFileError, withDiskErrors } from './disk-error.ts'
import { hasGoModule } from './go-module.ts'
import { appendEntry, appendLocalEntry, type Choice, syncAndReadJournal } from './journal.ts'
import { resolveLinks } from './paths.ts'
import { taskFilePath, type Workspace } from './workspace.ts'

/** The absolute path of the task's current program, which may be missing. */
export function findProgramFile(workspace: Workspace, task: Task): string {
  const choices = readChoices(workspace)
  const choice = choices.findLast((entry) => entry.task === task.number)
  // Git can take a failed attempt out of the journal.
  if (choice && 'verdict' in choice && choice.verdict !== 'passed') appendPin(workspace, choice)
  if (choice) return locateProgram(workspace, task, choice.program)
  const language = choices.findLast((entry) => entry.language)?.language ?? 'ts'
  const preferred = taskFilePath(workspace, task, language)
  const other = taskFilePath(workspace, task, language === 'ts' ? 'go' : 'ts')
  return isEdited(other, task) && !isEdited(preferred, task) ? other : preferred
}

/** The language that the task's texts should use. */
export function findTaskLanguage(workspace: Workspace | undefined, task: Task): Language {
  return workspace ? getLanguage(findProgramFile(workspace, task)) : 'ts'
}

/** Every program that could become the current one. Some may not exist. */
export function listProgramFiles(workspace: Workspace, task: Task): string[] {
  const own = languages.map((language) => taskFilePath(workspace, task, language))
  const names = readChoices(workspace).flatMap((entry) => (entry.task === task.number ? [entry.program] : []))
  return [...new Set([...own, ...names.map((name) => locateProgram(workspace, task, name))])]
}

export function hasBothLanguages(workspace: Workspace): boolean {
  return hasGoModule(workspace) || readChoices(workspace).some(({ program }) => program !== undefined)
}

/** Makes `file` the task's current program, and `language` that of new tasks. Throws a UserError if the journal can't be written. */
export function chooseProgram(
  workspace: Workspace,
  task: Task,
  file: string,
  at: string,
  language?: Language,
): void {
  const program = nameProgram(workspace, task, file)
  const choices = readChoices(workspace)
  const last = choices.findLast((entry) => entry.task === task.number)
  if (last?.order && last.program === program && language === undefined) return
  const order = Math.max(Date.parse(at) || 0, (choices.at(-1)?.order ?? 0) + 1)
  appendEntry(workspace, { kind: 'program', task: task.number, at, program, language, order })
}

/** Keeps an edited `file` current until the learner chooses, whatever happens to the files. Changes nothing that Git tracks. */
export function pinProgram(workspace: Workspace, task: Task, file: string, at: string): void {
  if (!readChoices(workspace).some((entry) => entry.task === task.number) && isEdited(file, task))
    appendPin(workspace, { task: task.number, at, program: nameProgram(workspace, task, file) })
}

/** Call before an edited program becomes a stub. Unlike a pin, this reaches other machines, but any choice outranks it. */
export function keepProgram(workspace: Workspace, task: Task, at: string): void {
  const file = findProgramFile(workspace, task)
  pinProgram(workspace, task, file, at)
  if (hasBothLanguages(workspace) && isEdited(file, task))
    appendEntry(workspace, {
      kind: 'program',
      task: task.number,
      at,
      program: nameProgram(workspace, task, file),
    })
}

function appendPin(workspace: Workspace, { task, at, program }: Omit<Choice, 'kind'>): void {
  ignoreUserError(() => appendLocalEntry(workspace, { kind: 'pin', task, at, program }))
}

/** The last one wins. An unreadable journal mustn't keep the learner from a verdict. Recording reports that error. */
function readChoices(workspace: Workspace): Choice[] {
  return (ignoreUserError(() => syncAndReadJournal(workspace)) ?? [])
    .filter((entry) => entry.kind === 'program' || entry.kind === 'pin' || entry.kind === 'attempt')
    .filter((entry) => entry.kind !== 'attempt' || !entry.isCommand)
    .sort((a: Choice, b: Choice) => (a.order ?? 0) - (b.order ?? 0))
}

/** The language of the task's own file at this path, or undefined for a program that's kept elsewhere. */
export function findTaskFileLanguage(workspace: Workspace, task: Task, file: string): Language | undefined {
  return languages.find(
    (language) => resolveLinks(taskFilePath(workspace, task, language)) === resolveLinks(file),
  )
}

/** The journal's name for a program: its path from the workspace, or none for the task's TypeScript file. */
export function nameProgram(workspace: Workspace, task: Task, file: string): string | undefined {
  const language = findTaskFileLanguage(workspace, task, file)
  if (language === 'ts') return undefined
  const path = language
    ? relative(workspace.folder, taskFilePath(workspace, task, language))
    : relative(resolveLinks(workspace.folder), resolveLinks(file))
  return path.replaceAll(sep, '/')
}

/** The reverse of `nameProgram`. */
export function locateProgram(workspace: Workspace, task: Task, name: string | undefined): string {
  if (name === undefined) return taskFilePath(workspace, task)
  const path = resolve(workspace.folder, name)
  // The workspace may be reached through a link, from which `..` leads somewhere else.
  const real = name.startsWith('..') ? resolve(resolveLinks(workspace.folder), name) : path
  return existsSync(path) && !existsSync(real) ? path : real
}

/** Whether the task's current program exists, and isn't a stub. */
export function isTaskStarted(workspace: Workspace, task: Task): boolean {
  return readEditTime(findProgramFile(workspace, task), task) !== undefined
}

/** False for a file that can't be read, which must not block the others. */
export function isEdited(file: string, task: Task): boolean {
  return ignoreUserError(() => readEditTime(file, task)) !== undefined
}

/** Returns undefined if the file is missing, or is the task's stub. */
export function readEditTime(file: string, task: Task): number | undefined {
  return withDiskErrors(file, () => {
    const stats = statSync(file, { throwIfNoEntry: false })
    if (stats === undefined) return undefined
    // Reading a pipe could block forever.
    if (!stats.isFile()) throw createNotAFileError(file)
    const isStub = stats.size <= maxSourceBytes && isUntouchedStub(readFileSync(file, 'utf8'), task)
    return isStub ? undefined : stats.mtimeMs
  })
}
