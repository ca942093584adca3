import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import type { Task } from '../track/task.ts'
import { createNotAFileError, withDiskErrors } from './disk-error.ts'
import { taskFilePath, type Workspace } from './workspace.ts'

/** Whether the learner's file is there and no longer the stub. */
export function isTaskStarted(workspace: Workspace, task: Task): boolean {
  const file = taskFilePath(workspace, task)
  const stub = readFileSync(join(task.folder, 'stub.ts'), 'utf8')
  return withDiskErrors(file, () => {
    const found = statSync(file, { throwIfNoEntry: false })
    if (found === undefined) return false
    // To read a pipe would take for ever.
    if (!found.isFile()) throw createNotAFileError(file)
    return readFileSync(file, 'utf8') !== stub
  })
}
