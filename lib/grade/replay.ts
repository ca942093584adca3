import { UserError } from '../protocol/user-error.ts'
import { bundleProgram } from '../sandbox/bundle.ts'
import type { Plan } from '../trace/plan.ts'
import { canSearch, explorable, explore } from './explore.ts'
import { fairGrader } from './fair-grader.ts'
import { type Graded, type GradeJob, gradeRuns } from './grade.ts'
import { seededPlan } from './planned-runs.ts'
import type { RunId } from './run-id.ts'
import { sizeOfSeed } from './schedule-plan.ts'

/**
 * Grades the program on one run alone: on the plan that was kept of it or, without one, on the plan that its name stands
 * for. What a run was made smaller to depends on the program, so that without its plan it may become another.
 */
export async function replay(
  job: GradeJob,
  { scenario: name, seed, shrunk }: RunId,
  kept?: Plan,
): Promise<Graded> {
  const scenario = job.grader.scenarios.find((one) => one.name === name)
  if (scenario === undefined) throw new UserError('unknown-scenario', unknownScenario(job, name))
  if (kept === undefined) {
    const plan = (await searchAgain(job, name, seed)) ?? seededPlan(scenario, seed)
    return gradeRuns(job, [{ scenario, plan }], { shrinks: shrunk ?? false })
  }
  const grader = await fairGrader(job, kept)
  return gradeRuns({ ...job, grader }, [{ scenario, plan: kept }], { shrinks: false })
}

/** A run that a search has found is found again by searching, as long as there is a schedule that breaks the program. */
async function searchAgain(job: GradeJob, scenario: string, seed: number): Promise<Plan | undefined> {
  const { task, grader, file, sandbox } = job
  if (!explorable(grader) || !canSearch(sandbox) || grader.schedules.scenario !== scenario) return undefined
  const bundled = job.bundled ?? (await bundleProgram(file))
  if (bundled.kind === 'build-error') return undefined
  const size = sizeOfSeed(seed)
  const explored = await explore({ task, grader, program: bundled.bundle, sandbox, size })
  return explored.kind === 'breaks' ? explored.judgement.run.trace.plan : undefined
}

function unknownScenario({ task, grader }: GradeJob, name: string): string {
  const names = grader.scenarios.map((scenario) => scenario.name).join(', ')
  return `Task ${task.number} has no scenario "${name}". It has ${names}.`
}
