import { UserError } from '../../../common/user-error.ts'
import { findTask } from '../../../course/track/find.ts'
import { loadTrack } from '../../../course/track/load.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import { tryRefreshTypes } from '../../../course/workspace/create.ts'
import { findProgramFile, findTaskLanguage } from '../../../course/workspace/current-program.ts'
import { requireWorkspace } from '../../../course/workspace/learner.ts'
import { resetTask } from '../../../course/workspace/reset.ts'
import { formatPath } from '../../../render/format/text.ts'
import { formatGradeFileCommand } from '../../../render/wording/commands.ts'
import { type StartingProgram, startTaskFrom } from '../../../submission/start-from/start-from.ts'
import type { ResetInvocation } from './command.ts'

export async function run({ args: [name = ''], options, context }: ResetInvocation): Promise<number> {
  const { cwd, print } = context
  const task = findTask(loadTrack(), name, cwd)
  // Other commands suggest the nearest task. Here, a wrong guess would replace the wrong file.
  if (task === undefined)
    throw new UserError(
      'unknown-task',
      `reset needs an exact task, but got "${name}". \`npx workbench list\` shows them.`,
    )
  const from = options.from === undefined ? undefined : resolveTask(options.from, context)
  const workspace = requireWorkspace(context)
  const previous = findProgramFile(workspace, task)
  const { file, backups, program } = from
    ? await startTaskFrom(workspace, from, task, context.date())
    : { ...resetTask(workspace, task, findTaskLanguage(workspace, task), context.date()), program: undefined }
  // The new stub may use types that the workspace doesn't declare yet.
  tryRefreshTypes(workspace)
  const contents = from && program ? describeContents(program, from.number) : 'the stub'
  print(`Reset ${formatPath(file, cwd)} to ${contents}.`)
  for (const backup of backups) print(`Saved your version as ${formatPath(backup, cwd)}.`)
  const current = findProgramFile(workspace, task)
  if (current !== file)
    print(
      `Your program for ${task.number} is still ${formatPath(current, cwd)}, which is unchanged.`,
      `To switch: ${formatGradeFileCommand('grade', task.number, formatPath(file, cwd))}`,
    )
  else if (previous !== file)
    print(`That's now the task's program. ${formatPath(previous, cwd)} is unchanged.`)
  return 0
}

function describeContents({ kind }: StartingProgram, from: string): string {
  switch (kind) {
    case 'copied':
      return `a copy of your code for ${from}`
    case 'merged':
      return `a copy of your code for ${from}. Comments mark the parts that were added from the stub`
    case 'commented':
      return `the stub. Your code for ${from} couldn't be merged with it, so it's in a comment at the end`
  }
}
