import { resolveTask } from '../../course/track/resolve-task.ts'
import { requireWorkspace } from '../../course/workspace/learner.ts'
import { resetTask } from '../../course/workspace/reset.ts'
import { formatPath } from '../../ui/text/text.ts'
import type { Invocation } from '../command.ts'

export async function run({ args: [name = ''], context }: Invocation): Promise<number> {
  const { cwd, print } = context
  const task = resolveTask(name, context)
  const { file, backup } = resetTask(requireWorkspace(context), task)
  print(`Reset ${formatPath(file, cwd)} to the stub.`)
  if (backup !== undefined) print(`Saved your version as ${formatPath(backup, cwd)}.`)
  return 0
}
