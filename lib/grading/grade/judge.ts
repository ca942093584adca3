import { explainBuildError, explainExit, type FatalError } from '../../report/fatal-error.ts'
import type { EarlyVerdict } from '../../report/grade-event.ts'
import type { CheckResult, Diagnosis } from '../../report/report.ts'
import { listCheckResults } from '../evaluate/check-results.ts'
import type { RunEvaluation } from '../evaluate/evaluate.ts'
import { classifyRun } from '../evaluate/run-outcome.ts'
import { type Selection, selectFailure } from '../evaluate/select-failure.ts'
import { addRun, type Tally } from '../evaluate/tally.ts'
import type { GradingJob } from './job.ts'
import { rerunLastFailure } from './rerun.ts'
import { runScenarios, summarizeRun } from './run-scenarios.ts'

/** The verdict, and the runs that it rests on. */
export type Judgment = Selection &
  Readonly<{
    verdict: EarlyVerdict
    fatalError: FatalError | undefined
    /** From reruns with plain data. It replaces a detector's diagnosis. */
    dataDiagnosis?: Diagnosis | undefined
  }>

/** Runs the job's plans, selects the failure to show, and announces the verdict. */
export async function judgeRuns(job: GradingJob): Promise<Judgment> {
  return judgeTally(job, await runScenarios(job))
}

/** Like `judgeRuns`, but the last failing run also prevents a pass if it still fails. */
export async function judgeProgram(job: GradingJob): Promise<Judgment> {
  const { bundled } = job
  if (bundled.kind !== 'built') return judgeRuns(job)
  const knownCounterexample = await rerunLastFailure(job, bundled.bundle)
  const tally = await runScenarios(job)
  // Being over budget must not hide a correctness failure.
  if (
    tally.standing === 'over-budget' &&
    knownCounterexample &&
    classifyRun(knownCounterexample) !== 'over-budget'
  )
    return judgeWithCounterexample(job, tally, knownCounterexample)
  if (tally.standing !== 'holds' || tally.missedGoal) return judgeTally(job, tally)
  if (knownCounterexample) return judgeWithCounterexample(job, tally, knownCounterexample)
  return judgeTally(job, tally)
}

/** Counts the counterexample as one more run, so that it's diagnosed, shrunk and reported like any other. */
function judgeWithCounterexample(
  job: GradingJob,
  tally: Tally,
  evaluation: RunEvaluation,
): Promise<Judgment> {
  const runs = tally.scenarios.length + 1
  job.onEvent({ kind: 'run', done: runs, runs, ...summarizeRun(job, evaluation) })
  return judgeTally(job, addRun(tally, evaluation))
}

export async function judgeTally(job: GradingJob, tally: Tally): Promise<Judgment> {
  const { task, bundled, onEvent } = job
  const failure = selectFailure(tally)
  const checks = listCheckResults({ tally, failure }, task.number)
  const isViolated = checks.some(({ status, required }) => status === 'failed' && required)
  const endedRun = tally.fatalRun ?? (isViolated ? undefined : tally.stoppedRun)
  const fatalError =
    bundled.kind === 'built'
      ? await explainExit(endedRun, bundled.bundle, job)
      : explainBuildError(bundled.error, job.file)
  const verdict: EarlyVerdict = {
    ...(job.isStub && { isStub: true }),
    ...(job.passedWith !== undefined && { passedWith: job.passedWith }),
    verdict: fatalError?.verdict ?? (isViolated ? 'violated' : 'passed'),
    ...(tally.standing === 'over-budget' && {
      overBudget: { isCorrect: isFullyChecked(job, tally, checks) },
    }),
  }
  onEvent({ kind: 'verdict', ...verdict })
  return { tally, failure, verdict, fatalError }
}

/**
 * Whether the program went through everything that a pass takes, and no required check was skipped. Real time leaves out
 * runs, faults and parts of checks.
 */
function isFullyChecked(
  { execution, runs }: GradingJob,
  { grader, scenarios, unfairPlans, unfinished, missedGoal }: Tally,
  checks: CheckResult[],
): boolean {
  return (
    execution.isRepeatable &&
    scenarios.length + unfairPlans.length >= runs.length &&
    unfinished.length === 0 &&
    missedGoal === undefined &&
    grader.scenarios.every(
      ({ name, seeds, limit }) =>
        seeds === 0 || (limit && !execution.canReach(limit.quantity)) || scenarios.includes(name),
    ) &&
    checks.every(({ required, status, notApplicable }) => !required || notApplicable || status !== 'skipped')
  )
}
