import { dirname, resolve } from 'node:path'
import { UserError } from '../../common/user-error.ts'
import type { Task } from '../track/task.ts'
import { findWorkspace, locateWorkspace } from './find.ts'
import type { UserSession } from './learner.ts'
import { noWorkspaceMessage } from './learner.ts'
import { isFolder, listAncestors, resolveLinks } from './paths.ts'
import { checkProgramFile, resolveGoMainFile } from './program-file.ts'
import { assertWorkspaceExists, taskFilePath, type Workspace } from './workspace.ts'

/** `workspace` is set only for the task's own workspace file. */
export type TaskSubmission = { task: Task; file: string; workspace?: Workspace }

/** Resolves --file, defaulting to the task's workspace file. Throws a UserError if the file can't be graded. */
export function resolveSubmission(
  task: Task,
  fileArg: string | undefined,
  { cwd }: Pick<UserSession, 'cwd'>,
): TaskSubmission {
  if (fileArg === undefined) {
    const workspace = locateWorkspace(cwd)
    if (workspace === undefined)
      throw new UserError('no-workspace', `${noWorkspaceMessage} Or specify a program with --file.`)
    return getWorkspaceSubmission(task, workspace)
  }
  const file = resolveTaskFile(task, resolveGoMainFile(resolve(cwd, fileArg)))
  checkProgramFile(file)
  const workspace = findWorkspace(dirname(file))
  const isWorkspaceFile =
    workspace !== undefined && resolveLinks(file) === resolveLinks(taskFilePath(workspace, task))
  return { task, file, ...(isWorkspaceFile && { workspace }) }
}

/** If `path` is a folder that contains the task's workspace file, returns that file. Otherwise returns `path`. */
function resolveTaskFile(task: Task, path: string): string {
  const workspace = isFolder(path) ? locateWorkspace(path) : undefined
  const file = workspace && taskFilePath(workspace, task)
  return file && listAncestors(file).includes(path) ? file : path
}

export function getWorkspaceSubmission(task: Task, workspace: Workspace): TaskSubmission {
  assertWorkspaceExists(workspace)
  const file = taskFilePath(workspace, task)
  checkProgramFile(file, `Restore the stub with \`npx workbench reset ${task.number}\`.`)
  return { task, file, workspace }
}
