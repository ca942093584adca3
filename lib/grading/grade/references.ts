import path from 'node:path'
import { solutionsFolder } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { HarnessFailure } from '../../simulator/protocol/harness-failure.ts'
import { computeMetrics } from '../../simulator/trace/metrics.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Grader, PerformanceLimits } from './grader.ts'
import { buildSeededPlan } from './planned-runs.ts'
import { runPlans } from './run-plans.ts'

/** What a program cost in a run: messages for each client operation, and milliseconds to a value's last node. */
export type ProgramCost = { name: string; perOp: number; medianMs: number; maxMs: number }

/** The graded program and the reference programs, all on the same plan. */
export type ReferenceComparison = {
  seed: number
  own: ProgramCost | undefined
  others: ProgramCost[]
  limits: PerformanceLimits[]
}

export type ReferenceComparisonOptions = {
  task: Task
  grader: Grader
  file: string
  seed: number
  sandbox: ProgramRunner
}

/**
 * Sets a program beside the task's reference programs; undefined for a task that has none. `own` is undefined where the
 * program does not build, ends itself, or leaves somebody without a value, so that there is no time to show.
 */
export async function compareWithReferences(
  job: ReferenceComparisonOptions,
): Promise<ReferenceComparison | undefined> {
  const { task, grader, file, seed, sandbox } = job
  if (grader.references === undefined) return undefined
  const { plan: glance, programs, limits } = grader.references
  const plan = buildSeededPlan({ name: 'glance', plan: glance }, seed)
  const measured = (name: string, program: string) => placeOf(name, program, plan, grader.writeType, sandbox)
  const reference = async (name: string) => {
    const cost = await measured(name, path.join(solutionsFolder(task), 'references', `${name}.ts`))
    if (cost === undefined) throw new HarnessFailure(noPlace(name))
    return cost
  }
  const [own, others] = await Promise.all([measured('yours', file), Promise.all(programs.map(reference))])
  return { seed, own, others, limits }
}

async function placeOf(
  name: string,
  file: string,
  plan: Plan,
  writes: string | undefined,
  sandbox: ProgramRunner,
): Promise<ProgramCost | undefined> {
  const [cost] = await runPlans(file, [plan], sandbox, ({ index }): ProgramCost | undefined => {
    const { msgsPerOp, medianPropagationMs, maxPropagationMs } = computeMetrics(index, writes)
    const isEverywhere = [...index.replicaState.values()].every(
      ({ holders }) => holders.size === index.liveNodes.size,
    )
    if (!isEverywhere || index.replicaState.size === 0) return undefined
    return { name, perOp: msgsPerOp, medianMs: medianPropagationMs, maxMs: maxPropagationMs }
  })
  return cost
}

const noPlace = (name: string) => `The reference program "${name}" did not bring every value everywhere.`
