import { realpathSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import type { Task } from '../course/track/task.ts'
import { assertWorkspaceExists } from '../course/workspace/assert-exists.ts'
import { findWorkspace } from '../course/workspace/find.ts'
import { taskFilePath, type Workspace } from '../course/workspace/workspace.ts'
import { UserError } from '../simulator/protocol/user-error.ts'
import type { CliContext } from './context.ts'
import { locateWorkspace } from './learner.ts'
import { checkProgramFile, resolveGoMainFile } from './program-file.ts'

/** A file to grade as a task's program. With `workspace` it is the learner's own there, and what comes of it counts. */
export type TaskSubmission = { task: Task; file: string; workspace?: Workspace }

/** The file that was named, or else the learner's own. Throws a UserError when there is none to grade. */
export function resolveSubmission(
  task: Task,
  named: string | undefined,
  { cwd }: Pick<CliContext, 'cwd'>,
): TaskSubmission {
  if (named === undefined) {
    const workspace = locateWorkspace(cwd)
    if (workspace === undefined) throw new UserError('no-workspace', noWorkspace(task))
    return getWorkspaceSubmission(task, workspace)
  }
  const file = resolveGoMainFile(resolve(cwd, named))
  checkProgramFile(file)
  const workspace = findWorkspace(dirname(file))
  const counts = workspace !== undefined && isSame(file, taskFilePath(workspace, task))
  return { task, file, ...(counts && { workspace }) }
}

/** The learner's own file. Throws a UserError when it cannot be graded. */
export function getWorkspaceSubmission(task: Task, workspace: Workspace): TaskSubmission {
  assertWorkspaceExists(workspace)
  const file = taskFilePath(workspace, task)
  checkProgramFile(file, () => deleted(file, task))
  return { task, file, workspace }
}

function isSame(file: string, other: string): boolean {
  if (file === other) return true
  try {
    return realpathSync(file) === realpathSync(other)
  } catch {
    // The learner's own does not exist, so the one that was named is another.
    return false
  }
}

const noWorkspace = ({ number }: Task) =>
  `There is no workspace in this folder or above it. Make one with \`npx workbench start\`, or name a program: npx workbench grade ${number} --file <program>`
const deleted = (file: string, { number }: Task) =>
  `There is no file ${file}. \`npx workbench reset ${number}\` puts the stub there again.`
