import { UserError } from '../../../common/user-error.ts'
import { findTask } from '../../../course/track/find.ts'
import { loadTrack } from '../../../course/track/load.ts'
import { resolveTask } from '../../../course/track/resolve-task.ts'
import { tryRefreshTypes } from '../../../course/workspace/create.ts'
import { requireWorkspace } from '../../../course/workspace/learner.ts'
import { resetTask } from '../../../course/workspace/reset.ts'
import { formatPath } from '../../../render/format/text.ts'
import type { ResetInvocation } from './command.ts'

export async function run({ args: [name = ''], options, context }: ResetInvocation): Promise<number> {
  const { cwd, print } = context
  const lookup = findTask(loadTrack(), name, context)
  // Other commands suggest the nearest task. Here, a wrong guess would replace the wrong file.
  if (lookup.kind === 'unknown')
    throw new UserError(
      'unknown-task',
      `reset needs an exact task, but got "${name}". \`npx workbench list\` shows them.`,
    )
  const { task } = lookup
  const from = options.from === undefined ? undefined : resolveTask(options.from, context)
  const workspace = requireWorkspace(context)
  const { file, backup } = resetTask(workspace, task, from)
  // The new stub may use types that an earlier release didn't declare.
  tryRefreshTypes(workspace)
  const contents = from ? `the stub and a copy of your code for ${from.number}` : 'the stub'
  print(`Reset ${formatPath(file, cwd)} to ${contents}.`)
  if (backup !== undefined) print(`Saved your version as ${formatPath(backup, cwd)}.`)
  return 0
}
