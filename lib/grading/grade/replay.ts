import { bundleProgram } from '../../runtime/sandbox/bundle.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { canSearch, exploreSchedules, isExplorable } from './explore.ts'
import { type GradeOptions, type GradeResult, gradeRuns } from './grade.ts'
import { buildSeededPlan } from './planned-runs.ts'
import { restrictGraderToPlan } from './restrict-grader.ts'
import type { RunId } from './run-id.ts'
import { seedToSearchSize } from './schedule-plan.ts'

/**
 * Grades the program on one run alone: on the plan that was kept of it or, without one, on the plan that its name stands
 * for. What a run was made smaller to depends on the program, so that without its plan it may become another.
 */
export async function replay(
  job: GradeOptions,
  { scenario: name, seed, shrunk }: RunId,
  kept?: Plan,
): Promise<GradeResult> {
  const scenario = job.grader.scenarios.find((one) => one.name === name)
  if (scenario === undefined) throw new UserError('unknown-scenario', unknownScenario(job, name))
  if (kept === undefined) {
    const plan = (await searchAgain(job, name, seed)) ?? buildSeededPlan(scenario, seed)
    return gradeRuns(job, [{ scenario, plan }], { shouldShrink: shrunk ?? false })
  }
  const grader = await restrictGraderToPlan(job, kept)
  return gradeRuns({ ...job, grader }, [{ scenario, plan: kept }], { shouldShrink: false })
}

/** A run that a search has found is found again by searching, as long as there is a schedule that breaks the program. */
async function searchAgain(job: GradeOptions, scenario: string, seed: number): Promise<Plan | undefined> {
  const { task, grader, file, sandbox } = job
  if (!isExplorable(grader) || !canSearch(sandbox) || grader.schedules.scenario !== scenario) return undefined
  const bundled = job.bundled ?? (await bundleProgram(file))
  if (bundled.kind === 'build-error') return undefined
  const size = seedToSearchSize(seed)
  const explored = await exploreSchedules({ task, grader, program: bundled.bundle, sandbox, size })
  return explored.kind === 'breaks' ? explored.evaluation.run.trace.plan : undefined
}

function unknownScenario({ task, grader }: GradeOptions, name: string): string {
  const names = grader.scenarios.map((scenario) => scenario.name).join(', ')
  return `Task ${task.number} has no scenario "${name}". It has ${names}.`
}
