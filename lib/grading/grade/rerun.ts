import { runIdForPlan } from '../../report/run-id.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import { isRequiredFailure, listFailedResults, type RunEvaluation } from '../evaluate/evaluate.ts'
import { restrictGraderToPlan } from '../evaluate/fairness.ts'
import { judgePlan } from '../evaluate/judge-plans.ts'
import { classifyRun } from '../evaluate/run-outcome.ts'
import type { GradingJob } from './job.ts'

/**
 * Runs the job's `rerunPlan` against the current program, and announces the result unless the run is unfair. Returns it
 * if it's still a counterexample.
 */
export async function rerunLastFailure(job: GradingJob, program: Bundle): Promise<RunEvaluation | undefined> {
  const { task, rerunPlan, execution, onEvent } = job
  if (rerunPlan === undefined) return undefined
  const plan = execution.adaptPlan(rerunPlan)
  const grader = await restrictGraderToPlan(job, plan)
  const evaluation = await judgePlan({ ...job, grader, program }, plan)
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
