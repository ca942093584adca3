import { createTask } from '../../../authoring/new-task/create-task.ts'
import { findPackageRoot } from '../../../course/track/root.ts'
import type { Invocation } from '../../options/definition.ts'

export async function run({ args: [number = '', slug = ''], context }: Invocation): Promise<number> {
  context.print(...createTask(findPackageRoot(), number, slug), '')
  context.print(`Created task ${number}. To see what it still needs, run:`)
  context.print(`npm run build && node dist/workbench.js dev check --task ${number}`)
  return 0
}
