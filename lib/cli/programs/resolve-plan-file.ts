import { resolve } from 'node:path'
import { resolveTask } from '../../course/track/resolve-task.ts'
import type { Task } from '../../course/track/task.ts'
import { resolveSubmission } from '../../course/workspace/submission.ts'
import { readPlanFile } from '../../grading/playground/plan-file.ts'
import { type PlanReplay, replayPlan } from '../../grading/playground/replay-plan.ts'
import type { Invocation } from '../commands/definition.ts'
import { openSandbox } from './open-sandbox.ts'

/** `id` is the path as the user typed it, and `file` is the program's absolute path. */
type ResolvedPlanFile = { id: string; task: Task; file: string; rerun(): Promise<PlanReplay> }

/** Loads the plan file in the first argument, and finds the program to run it with. */
export async function resolvePlanFile({
  args: [id = ''],
  options,
  context,
}: Invocation<{ file?: string }>): Promise<ResolvedPlanFile> {
  const { task: number, plan } = await readPlanFile(resolve(context.cwd, id))
  const { task, file } = resolveSubmission(resolveTask(number, context), options.file, context)
  return {
    id,
    task,
    file,
    async rerun() {
      const result = await replayPlan(openSandbox(context), { task, file }, plan)
      context.signal.throwIfAborted()
      return result
    },
  }
}
