import { resetTask } from '../../course/workspace/reset.ts'
import { formatPath } from '../../ui/text/text.ts'
import type { Invocation } from '../command.ts'
import { requireWorkspace } from '../learner.ts'
import { resolveTask } from '../resolve-task.ts'

export async function run({ args: [name = ''], context }: Invocation): Promise<number> {
  const { cwd, print } = context
  const task = resolveTask(name, context)
  const { file, backup } = resetTask(requireWorkspace(context), task)
  print(`${formatPath(file, cwd)} is the stub again.`)
  if (backup !== undefined) print(`What you had is kept in ${formatPath(backup, cwd)}.`)
  return 0
}
