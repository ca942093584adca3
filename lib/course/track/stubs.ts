import { join } from 'node:path'
import { readCourseFile } from '../installation/build-guard.ts'
import { allTasks, loadTrack } from './load.ts'
import type { Task } from './task.ts'

export function readStub({ folder }: Task): string {
  return readCourseFile(join(folder, 'stub.ts'))
}

/** Whether `source` is the task's stub. Without a task, any task's stub counts. */
export function isUntouchedStub(source: string, task?: Task): boolean {
  if (task !== undefined) return normalizeStub(source) === normalizeStub(readStub(task))
  allStubs ??= new Set(allTasks(loadTrack()).map(readStub).map(normalizeStub))
  return allStubs.has(normalizeStub(source))
}

let allStubs: Set<string> | undefined

/** Workspaces keep the stubs of earlier releases, in which this line names another file, or is missing. */
const apiPointer = /^\/\/ The node API is documented in \S+/m

/** Line endings and a byte order mark don't count as edits either. */
export const normalizeStub = (source: string) => source.replace(apiPointer, '').replace(/\s+/g, '')
