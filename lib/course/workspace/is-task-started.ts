import { readFileSync, statSync } from 'node:fs'
import { isUntouchedStub } from '../track/stubs.ts'
import type { Task } from '../track/task.ts'
import { createNotAFileError, withDiskErrors } from './disk-error.ts'
import { taskFilePath, type Workspace } from './workspace.ts'

/** Whether the learner's file exists and isn't the task's stub. */
export function isTaskStarted(workspace: Workspace, task: Task): boolean {
  const file = taskFilePath(workspace, task)
  return withDiskErrors(file, () => {
    const stats = statSync(file, { throwIfNoEntry: false })
    if (stats === undefined) return false
    // Reading a pipe could block forever.
    if (!stats.isFile()) throw createNotAFileError(file)
    return !isUntouchedStub(readFileSync(file, 'utf8'), task)
  })
}
