import path from 'node:path'
import { solutionsFolder } from '../../course/track/solutions.ts'
import { HarnessFailure } from '../../simulator/protocol/harness-failure.ts'
import { computeMetrics } from '../../simulator/trace/metrics.ts'
import type { Run } from '../checks/run.ts'
import type { GradeOptions } from './grade.ts'
import type { PerformanceLimits } from './grader.ts'
import { buildSeededPlan } from './planned-runs.ts'
import { runPlans } from './run-plans.ts'

/** Messages per client operation, and the time for a value to reach every node. */
export type ProgramCost = { name: string; perOp: number; medianMs: number; maxMs: number }

/** The learner's program (`own`) and the reference programs (`others`), all on the same plan. */
export type ReferenceComparison = {
  seed: number
  own: ProgramCost | undefined
  others: ProgramCost[]
  limits: PerformanceLimits[]
}

/**
 * Returns undefined if the task has no reference programs. `own` is undefined if the learner's program fails to build,
 * crashes, or doesn't deliver every value to every node.
 */
export async function compareWithReferences(
  options: Omit<GradeOptions, 'now'>,
): Promise<ReferenceComparison | undefined> {
  const { task, grader, file, seed, sandbox } = options
  if (grader.references === undefined) return undefined
  const { plan: buildPlan, programs, limits } = grader.references
  // The name is only a label for the RNG stream. Changing it would change the measurements.
  const plan = buildSeededPlan({ name: 'glance', plan: buildPlan }, seed)
  const measure = async (name: string, program: string) => {
    const [cost] = await runPlans(program, [plan], sandbox, (run) => measureCost(name, run, grader.writeType))
    return cost
  }
  const measureReference = async (name: string) => {
    const cost = await measure(name, path.join(solutionsFolder(task), 'references', `${name}.ts`))
    if (cost === undefined) throw new HarnessFailure(`The reference program "${name}" didn't converge.`)
    return cost
  }
  const [own, others] = await Promise.all([
    measure('yours', file),
    Promise.all(programs.map(measureReference)),
  ])
  return { seed, own, others, limits }
}

function measureCost(name: string, { index }: Run, writeType: string | undefined): ProgramCost | undefined {
  const { msgsPerOp, medianPropagationMs, maxPropagationMs } = computeMetrics(index, writeType)
  const hasConverged = [...index.replicaState.values()].every(
    ({ holders }) => holders.size === index.liveNodes.size,
  )
  if (!hasConverged || index.replicaState.size === 0) return undefined
  return { name, perOp: msgsPerOp, medianMs: medianPropagationMs, maxMs: maxPropagationMs }
}
