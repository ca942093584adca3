import { join } from 'node:path'
import { readCourseFile } from '../installation/build-guard.ts'
import { allTasks, loadTrack } from './load.ts'
import type { Task } from './task.ts'

export function readStub({ folder }: Task): string {
  return readCourseFile(join(folder, 'stub.ts'))
}

/** Whether `source` is the task's stub. Without a task, any task's stub counts. */
export function isUntouchedStub(source: string, task?: Task): boolean {
  if (task !== undefined) return removeWhitespace(source) === removeWhitespace(readStub(task))
  allStubs ??= new Set(allTasks(loadTrack()).map(readStub).map(removeWhitespace))
  return allStubs.has(removeWhitespace(source))
}

let allStubs: Set<string> | undefined

/** Line endings and a byte order mark don't count as edits. */
const removeWhitespace = (source: string) => source.replace(/\s+/g, '')
