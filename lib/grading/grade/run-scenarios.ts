import { explainNotApplicable } from '../../rules/grader/integer-grader.ts'
import type { PlannedRun } from '../../rules/grader/planned-runs.ts'
import { heavyWork } from '../../runtime/sandbox/run-in-order.ts'
import { listFailedResults, type RunEvaluation } from '../evaluate/evaluate.ts'
import { judgePlans, type PlanJudgment } from '../evaluate/judge-plans.ts'
import { classifyRun } from '../evaluate/run-outcome.ts'
import {
  addOutcome,
  cancelRuns,
  createTally,
  isNewFailure,
  selectChecks,
  type Tally,
} from '../evaluate/tally.ts'
import type { GradingJob } from './job.ts'
import { getMinRuns, getRunLimit, isFinal } from './run-limit.ts'

/** The run and tally stages: evaluates the runs in order, until the rest aren't worth waiting for. */
export async function runScenarios(job: GradingJob): Promise<Tally> {
  const { grader, runs, bundled, execution, onEvent } = job
  let tally = createTally(grader, runs)
  if (bundled.kind !== 'built') return tally
  let done = 0
  const onOutcome = (outcome: PlanJudgment) => {
    tally = addOutcome(tally, runs[done++] as PlannedRun, outcome)
    if (outcome.kind === 'judged')
      onEvent({ kind: 'run', done, runs: runs.length, ...summarizeRun(job, outcome.evaluation) })
  }
  const plans = runs.map(({ plan }) => plan)
  await judgePlans({ ...job, program: bundled.bundle }, plans, onOutcome, {
    getRunLimit: () => getRunLimit(tally, runs),
    selectChecks: (run) => selectChecks(tally, run),
    isNewFailure: (evaluation) => isNewFailure(tally, evaluation),
    // Once the program can't pass, a prompt answer matters more than what a heavy run might add.
    abandonment: { maxWork: heavyWork / execution.slowdown, isActive: () => tally.standing !== 'holds' },
  })
  return !isFinal(tally) && done >= getMinRuns(tally, runs) ? cancelRuns(tally, runs.slice(done)) : tally
}

/** What a `run` event says about its run. Holding in a prefix of a run doesn't count as holding in the run. */
export function summarizeRun({ task, grader }: GradingJob, evaluation: RunEvaluation) {
  const { trace } = evaluation.run
  const held = evaluation.findings
    .filter(({ check, finding }) => finding.kind === 'holds' && !explainNotApplicable(grader, check))
    .map(({ check }) => check.id)
  const failed = listFailedResults(evaluation, task.number)
  return { trace, outcome: classifyRun(evaluation), failed, held: trace.end.kind === 'finished' ? held : [] }
}
