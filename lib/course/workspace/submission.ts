import { dirname, join, resolve } from 'node:path'
import { getLanguage } from '../../common/language.ts'
import { UserError } from '../../common/user-error.ts'
import { findPackageRoot } from '../track/root.ts'
import type { Task } from '../track/task.ts'
import {
  findProgramFile,
  findTaskFileLanguage,
  hasBothLanguages,
  listProgramFiles,
} from './current-program.ts'
import { findWorkspace, locateWorkspace, rejectLookalikes } from './find.ts'
import { noWorkspaceMessage, type UserSession } from './learner.ts'
import { isFolder, isInside, resolveLinks } from './paths.ts'
import { checkProgramFile, resolveGoMainFile } from './program-file.ts'
import { assertWorkspaceExists, type Workspace } from './workspace.ts'

/** `workspace` is set if the program's results count as the learner's progress there. */
export type TaskSubmission = { task: Task; file: string; workspace?: Workspace }

/** Resolves --file, defaulting to the task's current program. Throws a UserError if the file can't be graded. */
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
  const workspace = findWorkspace(dirname(file)) ?? locateWorkspace(cwd)
  if (workspace === undefined) return { task, file }
  // A script counts only in the task's file. Others may be experiments, or copies of our programs.
  const counts = getLanguage(file) === 'ts' ? findTaskFileLanguage(workspace, task, file) : !isShipped(file)
  return { task, file, ...(counts && { workspace }) }
}

/** Whether a path is among our own solutions. */
export function isShipped(path: string): boolean {
  return isInside(resolveLinks(path), resolveLinks(join(findPackageRoot(), 'solutions')))
}

/** If `path` is a folder that contains one of the task's programs, returns that file. Otherwise returns `path`. */
function resolveTaskFile(task: Task, path: string): string {
  const workspace = isFolder(path) ? locateWorkspace(path) : undefined
  const files = workspace ? [findProgramFile(workspace, task), ...listProgramFiles(workspace, task)] : []
  return files.find((file) => isInside(file, path)) ?? path
}

export function getWorkspaceSubmission(task: Task, workspace: Workspace): TaskSubmission {
  assertWorkspaceExists(workspace)
  rejectLookalikes(workspace)
  const file = findProgramFile(workspace, task)
  const restore = findTaskFileLanguage(workspace, task, file)
    ? `Restore the stub with \`npx workbench reset ${task.number}\``
    : `It's your program for ${task.number}. Choose another with \`npx workbench grade ${task.number} --file <path>\``
  const other = getLanguage(file) === 'go' ? 'ts' : 'go'
  const choose = `, or switch languages with \`npx workbench start ${task.number} --lang ${other}\``
  checkProgramFile(file, `${restore}${hasBothLanguages(workspace) ? choose : ''}.`)
  return { task, file, workspace }
}
