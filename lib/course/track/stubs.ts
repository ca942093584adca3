import { join } from 'node:path'
import { readCourseFile } from '../installation/build-guard.ts'
import { allTasks, loadTrack } from './load.ts'
import { findPackageRoot } from './root.ts'
import type { Task } from './task.ts'

export function readStub({ folder }: Task): string {
  return readCourseFile(join(folder, 'stub.ts'))
}

/**
 * Whether `source` is the task's stub from any release, however it's formatted. Without a task, any task's stub counts.
 * A comment is an edit, so an untouched stub can be replaced without losing anything.
 */
export function isUntouchedStub(source: string, task?: Task): boolean {
  const text = stripFormatting(source)
  if (task !== undefined) return text === stripFormatting(readStub(task)) || isInHistory(text, task)
  allStubs ??= new Set(allTasks(loadTrack()).flatMap(listStubVersions).map(stripFormatting))
  return allStubs.has(text)
}

/** Whether `source` is an untouched stub that has changed since its release. */
export function isOutdatedStub(source: string, task: Task): boolean {
  const text = stripFormatting(source)
  return text !== stripFormatting(readStub(task)) && isInHistory(text, task)
}

/** Every version of the task's stub, oldest first. `npm run stubs` writes these lists to the history. */
export function listStubVersions(task: Task): string[] {
  return [...new Set([...readHistory(task), readStub(task)])]
}

let allStubs: Set<string> | undefined
let historyByTask: Record<string, string[]> | undefined

function readHistory({ number }: Task): string[] {
  historyByTask ??= JSON.parse(readCourseFile(join(findPackageRoot(), 'exercises', 'stub-history.json')))
  return historyByTask?.[number] ?? []
}

function isInHistory(text: string, task: Task): boolean {
  return readHistory(task).some((stub) => stripFormatting(stub) === text)
}

/**
 * Removes what formatters disagree on: whitespace, semicolons, the kind of quotes, trailing commas, and parentheses around
 * an arrow function's only parameter. It only has to handle our stubs, and loading a parser would slow down `list`.
 */
export function stripFormatting(source: string): string {
  return source
    .replace(/[\s;]+/g, '')
    .replaceAll('"', "'")
    .replace(/,(?=[)\]}]|$)/g, '')
    .replace(/\((\w+)\)=>/g, '$1=>')
}
