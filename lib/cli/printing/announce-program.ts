import type { Task } from '../../course/track/task.ts'
import { hasBothLanguages, isEdited, listProgramFiles } from '../../course/workspace/current-program.ts'
import type { TaskSubmission } from '../../course/workspace/submission.ts'
import { formatPath, sanitize } from '../../render/format/text.ts'
import { formatGradeFileCommand } from '../../render/wording/commands.ts'
import type { CliContext } from '../process/context.ts'

type GradingCommand = 'grade' | 'watch'

/** Says which program a command uses, if the workspace has both languages. */
export function announceProgram(
  { task, file, workspace }: TaskSubmission,
  { cwd, notify }: CliContext,
): void {
  if (workspace && hasBothLanguages(workspace))
    notify(`Your program for ${task.number}: ${sanitize(formatPath(file, cwd))}`)
}

/** Names the task's other programs that aren't stubs, since the learner may expect one of them to be graded. */
export function announceOtherEdits(
  { task, file, workspace }: TaskSubmission,
  command: GradingCommand,
  context: CliContext,
): void {
  for (const other of workspace ? listProgramFiles(workspace, task) : [])
    if (other !== file && isEdited(other, task))
      announceUngraded(task, other, "is edited, but isn't graded", command, context)
}

export function announceUngraded(
  task: Task,
  file: string,
  news: string,
  command: GradingCommand,
  { cwd, notify }: CliContext,
): void {
  const path = formatPath(file, cwd)
  notify(sanitize(`${path} ${news}. To switch: ${formatGradeFileCommand(command, task.number, path)}`))
}
