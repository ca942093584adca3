import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Task } from '../track/task.ts'
import { backUpFile } from './back-up-file.ts'
import { withDiskErrors } from './disk-error.ts'
import { isTaskStarted } from './is-task-started.ts'
import { taskFilePath, type Workspace } from './workspace.ts'
import { writeFileAtomic } from './write-file-atomic.ts'

/** Restores a task's stub, first saving any edits to `<file>.backup-<n>`. Doesn't affect progress. */
export function resetTask(workspace: Workspace, task: Task): { file: string; backup?: string } {
  const file = taskFilePath(workspace, task)
  const stub = readFileSync(join(task.folder, 'stub.ts'), 'utf8')
  const backup = isTaskStarted(workspace, task)
    ? withDiskErrors(file, () => backUpFile(file, 'backup'))
    : undefined
  writeFileAtomic(workspace, file, stub, { durable: true })
  return backup === undefined ? { file } : { file, backup }
}
