import { UserError } from '../../common/user-error.ts'
import type { RunId } from '../../report/run-id.ts'
import { selectExecution } from '../../rules/grader/execution.ts'
import { buildSeededPlan } from '../../rules/grader/planned-runs.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { restrictGraderToPlan } from '../evaluate/fairness.ts'
import { canSearch, exploreSchedules, isExplorable } from '../explore/explore.ts'
import { seedToSearchSize } from '../explore/schedule-plan.ts'
import { buildJob, type GradeOptions } from './job.ts'
import { shrinkCounterexample } from './refine-counterexample.ts'
import { reportJudgment } from './report-judgment.ts'
import { amendReport, finishGrading, type GradeResult } from './result.ts'
import { runScenarios } from './run-scenarios.ts'
import { decideVerdict } from './verdict.ts'

/**
 * Grades the program on a single run, using the saved plan or else rebuilding it from the run ID. Shrinking depends on
 * the program, so a rebuilt shrunk run may differ from the original.
 */
export async function replay(options: GradeOptions, id: RunId, savedPlan?: Plan): Promise<GradeResult> {
  const { scenario: name, seed, shrunk } = id
  const scenario = options.grader.scenarios.find((candidate) => candidate.name === name)
  if (scenario === undefined) throw new UserError('unknown-scenario', formatUnknownScenario(options, name))
  const plan = savedPlan ?? (await searchAgain(options, name, seed)) ?? buildSeededPlan(scenario, seed)
  const job = await buildJob({ ...options, grader: await restrictGraderToPlan(options, plan) }, [
    { scenario, plan },
  ])
  const judged = await decideVerdict(job, await runScenarios(job))
  if (shrunk && savedPlan === undefined) {
    const smaller = (await shrinkCounterexample(job, judged)).failure?.failingRun.run.plan
    // Every check's result must describe the run that is shown, and not the one that it was shrunk from.
    if (smaller?.shrunkFrom) return replay({ ...options, bundled: job.bundled }, id, smaller)
  }
  const canRebuild = plan.shrunkFrom !== undefined && name !== options.grader.schedules?.scenario
  const original = canRebuild ? { scenario, plan: buildSeededPlan(scenario, seed) } : undefined
  const singleRun = { grader: options.grader, original }
  const result = await reportJudgment(job, judged, { singleRun, shrinks: false })
  return finishGrading(job, amendReport(result, { isReplay: true }))
}

/** A model checker counterexample can't be rebuilt from its seed, so repeat the search. */
async function searchAgain(options: GradeOptions, scenario: string, seed: number): Promise<Plan | undefined> {
  const { task, grader, file, sandbox } = options
  if (!isExplorable(grader) || !canSearch(sandbox) || grader.schedules.scenario !== scenario) return undefined
  const bundled = options.bundled ?? (await bundleProgram(file))
  if (bundled.kind === 'build-error') return undefined
  const size = seedToSearchSize(seed)
  const result = await exploreSchedules({
    task,
    grader: selectExecution(bundled).adaptGrader(grader),
    program: bundled.bundle,
    sandbox,
    size,
  })
  return result.kind === 'counterexample' ? result.evaluation.run.trace.plan : undefined
}

function formatUnknownScenario({ task, grader }: GradeOptions, name: string): string {
  const names = grader.scenarios.map((scenario) => scenario.name).join(', ')
  return `Task ${task.number} has no scenario "${name}". It has ${names}.`
}
