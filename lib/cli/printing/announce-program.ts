import { listProgramFiles } from '../../course/workspace/current-program.ts'
import type { TaskSubmission } from '../../course/workspace/submission.ts'
import { formatPath, sanitize } from '../../render/format/text.ts'
import type { CliContext } from '../process/context.ts'

/** Says which program a command uses, if the task has more than one. */
export function announceProgram(
  { task, file, workspace }: TaskSubmission,
  { cwd, notify }: CliContext,
): void {
  if (workspace && listProgramFiles(workspace, task).length > 1)
    notify(`Your program for ${task.number}: ${sanitize(formatPath(file, cwd))}`)
}
