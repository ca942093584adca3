import { mapLazily } from '../../common/lazy-list.ts'
import { explainNotApplicable } from '../../rules/grader/integer-grader.ts'
import { isHeavyRun, isLimitRun, type PlannedRun } from '../../rules/grader/planned-runs.ts'
import { heavyWork } from '../../runtime/sandbox/run-in-order.ts'
import { isGoLoop } from '../../simulator/trace/event.ts'
import { hasFailed, listFailedResults, type RunEvaluation } from '../evaluate/evaluate.ts'
import { type ConfirmedRun, runAndConfirmEach } from '../evaluate/run-and-confirm.ts'
import { classifyRun } from '../evaluate/run-outcome.ts'
import { addOutcome, addRun, createTally, isNewFailure, selectChecks, type Tally } from '../evaluate/tally.ts'
import { planUnobservedRuns } from '../evaluate/unobserved-runs.ts'
import type { GradingJob } from './job.ts'

/** How long to keep looking for a correctness failure in a program that is over budget. */
const maxOverBudgetEvents = 500_000
/** How many heavy runs to sit through while looking for a failure in a program that has no verdict. */
const maxSlowRuns = 3

/** Adds the job's runs to a tally in order, until the rest aren't worth waiting for. See also unobserved-runs.ts. */
export async function runScenarios(job: GradingJob): Promise<Tally> {
  const { grader, runs, bundled, execution, onEvent } = job
  let tally = createTally(grader, runs)
  if (bundled.kind !== 'built') return tally
  let done = 0
  const onOutcome = (outcome: ConfirmedRun) => {
    tally = addOutcome(tally, runs[done++] as PlannedRun, outcome)
    if (outcome.kind === 'judged')
      onEvent({ kind: 'run', done, runs: runs.length, ...summarizeRun(job, outcome.evaluation) })
  }
  const plans = mapLazily(runs, ({ plan }) => plan)
  await runAndConfirmEach({ ...job, program: bundled.bundle }, plans, onOutcome, {
    getRunLimit: () => getRunLimit(tally, runs),
    selectChecks: (run) => selectChecks(tally, run),
    isNewFailure: (evaluation) => isNewFailure(tally, evaluation),
    // Once the program can't pass, a prompt answer matters more than what a heavy run might add.
    abandonment: { maxWork: heavyWork / execution.slowdown, isActive: () => tally.standing !== 'holds' },
  })
  const wouldPass = tally.standing === 'holds' && !tally.missedGoal
  if (!wouldPass || !execution.usesStdio || !execution.isRepeatable) return tally
  // Only a failure counts, so that each check still reports the runs that it was planned for.
  const unobserved = planUnobservedRuns(tally.witnesses.passed)
  await runAndConfirmEach({ ...job, program: bundled.bundle }, unobserved, (outcome) => {
    if (outcome.kind === 'judged' && hasFailed(outcome.evaluation)) tally = addRun(tally, outcome.evaluation)
  })
  return tally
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

/** How many of the runs are worth waiting for, given what the earlier ones showed. */
function getRunLimit(tally: Tally, runs: PlannedRun[]): number {
  if (isFinal(tally)) return 0
  return isDecided(tally) ? getMinRuns(tally, runs) : runs.length
}

/** Each ordinary scenario runs at least once, so that every check has a chance to fail. An incorrect program skips the heavy ones. */
function getMinRuns({ standing }: Tally, runs: PlannedRun[]): number {
  const scenarios = runs
    .filter((run) => !isLimitRun(run) && !(standing === 'incorrect' && isHeavyRun(run)))
    .map(({ scenario }) => scenario)
  return scenarios.findLastIndex((scenario, index) => scenarios.indexOf(scenario) === index) + 1
}

/** Whether the program can't pass, and the remaining runs would probably crash or be slow too. */
function isFinal({ fatalRun, unfinished, standing }: Tally): boolean {
  if (unfinished.some(({ end }) => end !== 'abandoned' && isGoLoop(end))) return true
  return fatalRun !== undefined || (standing === 'incorrect' && unfinished.length > 0)
}

/** Whether further seeds are no longer worth running. Being over budget must not hide a correctness failure. */
function isDecided({ standing, events, unfinished }: Tally): boolean {
  if (standing === 'over-budget') return events > maxOverBudgetEvents || unfinished.length > 0
  // Without a verdict, a later seed may still find a failure.
  return standing === 'incorrect' || unfinished.length > maxSlowRuns
}
