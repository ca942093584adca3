/*
 * A task can have several programs: its file in each language, and any Go file that the learner has graded for it. The
 * current one is whichever they last edited, graded or chose. It's derived from the journal and the files' times.
 */
import { hash } from 'node:crypto'
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join, relative, resolve, sep } from 'node:path'
import { maxSourceBytes } from '../../common/source-size.ts'
import { ignoreUserError } from '../../common/user-error.ts'
import { getLanguage, goModuleFolder, type Language, languages } from '../track/languages.ts'
import { isUntouchedStub } from '../track/stubs.ts'
import type { Task } from '../track/task.ts'
import { createNotAFileError, withDiskErrors } from './disk-error.ts'
import { appendEntry, type JournalEntry, syncAndReadJournal } from './journal.ts'
import { resolveLinks } from './paths.ts'
import { taskFilePath, type Workspace } from './workspace.ts'

/** The absolute path of the task's current program. A task that isn't started uses the language that was chosen last. */
export function findProgramFile(workspace: Workspace, task: Task): string {
  const entries = readEntries(workspace)
  const choices = listChoices(workspace, task, entries)
  const files = listFiles(workspace, task, choices)
  if (files.length === 1) return taskFilePath(workspace, task)
  const started = files.filter((file) => isStarted(file, task))
  if (started.length === 0) {
    const { language, at } = findChosenLanguage(workspace, entries)
    return choices.findLast((choice) => choice.at > at)?.file ?? taskFilePath(workspace, task, language)
  }
  const left = entries
    .filter((entry) => entry.kind === 'program')
    .findLast((entry) => entry.task === task.number)?.left
  const edits = started.map((file) => {
    const isEdit =
      !isCopied(file, files) && !left?.includes(hashFile(file)) && !isShared(workspace, task, file, entries)
    return { file, at: isEdit ? readFileTime(file) : 0 }
  })
  return [...edits, ...choices].reduce((latest, event) => (event.at >= latest.at ? event : latest)).file
}

/** Git and `cp` write several programs at once, and an archive from another time zone can date a file in the future. */
function isCopied(file: string, files: string[]): boolean {
  const at = readFileTime(file)
  const isSimultaneous = (other: string) => other !== file && Math.abs(readFileTime(other) - at) < maxCopyMs
  return at > Date.now() + maxCopyMs || files.some(isSimultaneous)
}

/** No learner saves two programs within this time. */
const maxCopyMs = 100

function readFileTime(file: string): number {
  return existsSync(file) ? (statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? 0) : 0
}

function hashFile(file: string): string {
  return hash('sha256', readFileSync(file)).slice(0, 8)
}

function isStarted(file: string, task: Task): boolean {
  // One unreadable file must not block the others.
  return ignoreUserError(() => readEditTime(file, task)) !== undefined
}

/** Whether another task uses a file that isn't this task's own. An edit of it is probably about that task. */
function isShared(workspace: Workspace, task: Task, file: string, entries: readonly JournalEntry[]): boolean {
  if (findTaskFileLanguage(workspace, task, file)) return false
  const name = nameProgram(workspace, task, file)
  const isUsedElsewhere = (entry: JournalEntry) =>
    'program' in entry && entry.program === name && entry.task !== task.number
  return new RegExp(`^${goModuleFolder}/\\d+\\.\\d+-`).test(name ?? '') || entries.some(isUsedElsewhere)
}

/** The language that the task's texts should use. */
export function findTaskLanguage(workspace: Workspace | undefined, task: Task): Language {
  return workspace ? getLanguage(findProgramFile(workspace, task)) : 'ts'
}

/** Every program that could become the current one. */
export function listProgramFiles(workspace: Workspace, task: Task): string[] {
  return listFiles(workspace, task, listChoices(workspace, task, readEntries(workspace)))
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
  const others = listProgramFiles(workspace, task).filter(
    (other) => resolveLinks(other) !== resolveLinks(file),
  )
  const left = others.filter((other) => isStarted(other, task)).map(hashFile)
  appendEntry(workspace, { kind: 'program', task: task.number, at, program, language, left })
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

/** The reverse of `nameProgram`. Returns undefined for a `--bin` command, and for a program that is gone. */
export function locateProgram(
  workspace: Workspace,
  task: Task,
  name: string | undefined,
): string | undefined {
  if (name === undefined) return taskFilePath(workspace, task)
  if (getLanguage(name) === 'ts') return undefined
  const path = resolve(workspace.folder, name)
  if (path === taskFilePath(workspace, task, 'go')) return hasLanguage(workspace, 'go') ? path : undefined
  // The workspace may be reached through a link, from which `..` leads somewhere else.
  const paths = name.startsWith('..') ? [resolve(resolveLinks(workspace.folder), name), path] : [path]
  return paths.find((candidate) => existsSync(candidate))
}

/** Whether the task's current program exists, and isn't a stub. */
export function isTaskStarted(workspace: Workspace, task: Task): boolean {
  return readEditTime(findProgramFile(workspace, task), task) !== undefined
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

type Choice = { file: string; at: number }

/** An unreadable journal mustn't keep the learner from a verdict. Recording reports that error. */
function readEntries(workspace: Workspace): readonly JournalEntry[] {
  return ignoreUserError(() => syncAndReadJournal(workspace)) ?? []
}

function listChoices(workspace: Workspace, task: Task, entries: readonly JournalEntry[]): Choice[] {
  const lastTimes = new Map<string | undefined, number>()
  for (const entry of entries)
    if ((entry.kind === 'attempt' || entry.kind === 'program') && entry.task === task.number)
      lastTimes.set(entry.program, Date.parse(entry.at) || 0)
  return [...lastTimes]
    .sort(([, a], [, b]) => a - b)
    .flatMap(([name, at]) => {
      const file = locateProgram(workspace, task, name)
      return file === undefined ? [] : [{ file, at }]
    })
}

function listFiles(workspace: Workspace, task: Task, choices: Choice[]): string[] {
  const own = languages.filter((language) => hasLanguage(workspace, language))
  return [
    ...new Set([
      ...own.map((language) => taskFilePath(workspace, task, language)),
      ...choices.map(({ file }) => file),
    ]),
  ]
}

/** A task's own file may be missing for a while, and is then restored. Deleting the Go module gives the language up. */
function hasLanguage(workspace: Workspace, language: Language): boolean {
  return language === 'ts' || existsSync(join(workspace.folder, goModuleFolder))
}

function findChosenLanguage(
  workspace: Workspace,
  entries: readonly JournalEntry[],
): { language: Language; at: number } {
  for (const entry of entries.toReversed())
    if (entry.kind === 'program' && entry.language && hasLanguage(workspace, entry.language))
      return { language: entry.language, at: Date.parse(entry.at) }
  return { language: 'ts', at: 0 }
}
