import { runIdForPlan } from '../../report/run-id.ts'
import { isRequiredFailure, listFailedResults, type RunEvaluation } from '../evaluate/evaluate.ts'
import { restrictGraderToPlan } from '../evaluate/fairness.ts'
import { runAndConfirm } from '../evaluate/run-and-confirm.ts'
import { classifyRun } from '../evaluate/run-outcome.ts'
import { addRun, type Tally } from '../evaluate/tally.ts'
import type { GradingJob } from './job.ts'
import { summarizeRun } from './run-scenarios.ts'

/**
 * Runs the job's `rerunPlan` against the current program, and announces the result unless the run is unfair. Returns it
 * if it's still a counterexample.
 */
export async function rerunLastFailure(job: GradingJob): Promise<RunEvaluation | undefined> {
  const { task, bundled, rerunPlan, execution, onEvent } = job
  if (rerunPlan === undefined || bundled.kind !== 'built') return undefined
  const plan = execution.adaptPlan(rerunPlan)
  const grader = await restrictGraderToPlan(job, plan)
  const evaluation = await runAndConfirm({ ...job, grader, program: bundled.bundle }, plan)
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

/** If the scenarios found nothing as bad, counts the last failure as one more run, to be reported like any other. */
export function addLastFailure(job: GradingJob, tally: Tally, failure: RunEvaluation): Tally {
  const wouldPass = tally.standing === 'holds' && !tally.missedGoal
  const isWorseThanCost = tally.standing === 'over-budget' && classifyRun(failure) !== 'over-budget'
  if (!wouldPass && !isWorseThanCost) return tally
  const runs = tally.scenarios.length + 1
  job.onEvent({ kind: 'run', done: runs, runs, ...summarizeRun(job, failure) })
  return addRun(tally, failure)
}

/** A shrunk run proves only what the shrinker would accept: it finished, and broke a rule that applies at any size. */
function toCounterexample(evaluation: RunEvaluation): RunEvaluation | undefined {
  const { run } = evaluation
  if (run.plan.shrunkFrom === undefined)
    return ['holds', 'inconclusive'].includes(classifyRun(evaluation)) ? undefined : evaluation
  const findings = evaluation.findings.filter(({ check }) => !check.modes.includes('no-shrink'))
  return run.trace.end.kind === 'finished' && findings.some(isRequiredFailure) ? { run, findings } : undefined
}
