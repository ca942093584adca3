import { runIdForPlan } from '../../report/run-id.ts'
import { Run } from '../../rules/checks/run.ts'
import { isGeneratedPlan } from '../../rules/grader/planned-runs.ts'
import { restrictGraderToPlan } from '../../rules/grader/restrict-grader.ts'
import { runBundle } from '../../rules/grader/run-plans.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { stopRunawaysEarly } from '../evaluate/early-stop.ts'
import {
  evaluateRun,
  hasFailed,
  isRequiredFailure,
  listFailedResults,
  type RunEvaluation,
} from '../evaluate/evaluate.ts'
import { keepIfFair } from '../evaluate/fairness.ts'
import { superviseHeavyRuns } from '../evaluate/heavy-runs.ts'
import { classifyRun } from '../evaluate/run-outcome.ts'
import { observeFailingKeys } from '../evaluate/unobserved-keys.ts'
import type { GradingJob } from './job.ts'

/**
 * Runs the job's `rerunPlan` against the current program, and announces the result unless the run is unfair. Returns it
 * if it's still a counterexample.
 */
export async function rerunLastFailure(job: GradingJob, program: Bundle): Promise<RunEvaluation | undefined> {
  const { task, rerunPlan, execution, sandbox, onEvent } = job
  if (rerunPlan === undefined) return undefined
  const plan = execution.adaptPlan(rerunPlan)
  const grader = await restrictGraderToPlan(job, plan)
  const supervision = { ...superviseHeavyRuns(grader), ...stopRunawaysEarly(grader, job) }
  const [trace] = (await runBundle(sandbox, program, [plan], supervision)) as [Trace]
  const unchecked = await observeFailingKeys(
    { sandbox, grader },
    program,
    evaluateRun(grader, new Run(trace)),
  )
  const isDoubtful = isGeneratedPlan(grader, plan) && hasFailed(unchecked)
  const evaluation = isDoubtful ? await keepIfFair({ ...job, grader }, unchecked) : unchecked
  if (evaluation === undefined) return undefined
  onEvent({
    kind: 'rerun',
    id: runIdForPlan(task.number, plan),
    trace: evaluation.run.trace,
    outcome: classifyRun(evaluation),
    failed: listFailedResults(evaluation, task.number),
  })
  const isGraded = grader.scenarios.some(({ name }) => name === plan.scenario)
  return isGraded ? toCounterexample(evaluation) : undefined
}

/** A shrunk run proves only what the shrinker would accept: it finished, and broke a rule that applies at any size. */
function toCounterexample(evaluation: RunEvaluation): RunEvaluation | undefined {
  const { run } = evaluation
  if (run.plan.shrunkFrom === undefined)
    return ['holds', 'inconclusive'].includes(classifyRun(evaluation)) ? undefined : evaluation
  const findings = evaluation.findings.filter(({ check }) => !check.modes.includes('no-shrink'))
  return run.trace.end.kind === 'finished' && findings.some(isRequiredFailure) ? { run, findings } : undefined
}
