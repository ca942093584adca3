import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { isUntouchedStub } from '../track/stubs.ts'
import type { Task } from '../track/task.ts'
import { createNotAFileError, withDiskErrors } from './disk-error.ts'
import { taskFilePath, type Workspace } from './workspace.ts'

/** Whether the learner's file exists and isn't a stub from this or an earlier release. */
export function isTaskStarted(workspace: Workspace, task: Task): boolean {
  const file = taskFilePath(workspace, task)
  const stub = readFileSync(join(task.folder, 'stub.ts'), 'utf8')
  return withDiskErrors(file, () => {
    const stats = statSync(file, { throwIfNoEntry: false })
    if (stats === undefined) return false
    // Reading a pipe could block forever.
    if (!stats.isFile()) throw createNotAFileError(file)
    const source = readFileSync(file, 'utf8')
    // A task under development has no recorded hash yet, so also compare with its current stub.
    return source !== stub && !isUntouchedStub(source)
  })
}
