import {
  disturbedByClock,
  disturbedByReads,
  explainBuildError,
  explainExit,
  floodedByReads,
} from '../../report/fatal-error.ts'
import type { EarlyVerdict } from '../../report/grade-event.ts'
import type { CheckResult, Diagnosis, FatalError } from '../../report/report.ts'
import { listCheckResults } from '../evaluate/check-results.ts'
import { dependsOnClockOfReads, isDisturbedByReads, isFloodedByReads } from '../evaluate/disturbed-run.ts'
import { type Selection, selectFailure } from '../evaluate/select-failure.ts'
import { createTally, type Tally } from '../evaluate/tally.ts'
import type { GradingJob } from './job.ts'

/** The verdict, and the runs that it rests on. */
export type Judgment = Selection &
  Readonly<{
    verdict: EarlyVerdict
    fatalError: FatalError | undefined
    /** From reruns with plain data. It replaces a detector's diagnosis. */
    dataDiagnosis?: Diagnosis | undefined
    /** See shared-globals.ts. */
    needsSharedGlobals?: boolean
  }>

/** Selects the failure to show, and announces the verdict. */
export async function decideVerdict(job: GradingJob, tally: Tally): Promise<Judgment> {
  const { task, bundled, onEvent } = job
  const failure = selectFailure(tally)
  const disturbance = await findDisturbance(job, { tally, failure })
  if (disturbance) return withholdVerdict(job, disturbance)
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
    ...(job.language && { language: job.language }),
    verdict: fatalError?.verdict ?? (isViolated ? 'violated' : 'passed'),
    ...(fatalError?.isStorm && { isStorm: true }),
    ...(tally.standing === 'over-budget' && {
      overBudget: {
        isCorrect: isFullyChecked(job, tally, checks),
        ...(isOnlySlow(tally) && { isOnlySlow: true }),
      },
    }),
  }
  onEvent({ kind: 'verdict', ...verdict })
  return { tally, failure, verdict, fatalError }
}

/** Says how the observer's reads caused the failure, if they did. An error is the program's own, whenever its timers fire. */
async function findDisturbance(
  job: GradingJob,
  { tally, failure }: Selection,
): Promise<FatalError | undefined> {
  const { bundled, execution } = job
  if (bundled.kind !== 'built' || !execution.usesStdio || !execution.isRepeatable || tally.fatalRun)
    return undefined
  const subject = { ...job, program: bundled.bundle }
  if (failure?.kind === 'violation' && (await dependsOnClockOfReads(subject, failure)))
    return disturbedByClock
  if (failure) return (await isDisturbedByReads(subject, failure)) ? disturbedByReads : undefined
  return tally.stoppedRun && (await isFloodedByReads(subject, tally.stoppedRun)) ? floodedByReads : undefined
}

/** Discards the runs, because any of them may have been disturbed. */
function withholdVerdict({ grader, runs, onEvent }: GradingJob, fatalError: FatalError): Judgment {
  const verdict: EarlyVerdict = { verdict: 'inconclusive' }
  onEvent({ kind: 'verdict', ...verdict })
  return {
    tally: { ...createTally(grader, runs), standing: 'inconclusive' },
    failure: undefined,
    verdict,
    fatalError,
  }
}

/** Whether every required check that failed is a limit on latency. */
function isOnlySlow({ checks }: Tally): boolean {
  return [...checks]
    .filter(([{ isStar }, { failingRuns }]) => !isStar && failingRuns.length > 0)
    .every(([{ expects }]) => typeof expects === 'object' && expects.latency !== undefined)
}

/** Whether the program went through everything that a pass takes. Only a repeatable runner gets every run and fault. */
function isFullyChecked(
  { execution, runs }: GradingJob,
  { grader, scenarios, unfairPlans, unfinished, missedGoal }: Tally,
  checks: CheckResult[],
): boolean {
  const finishedEveryRun = scenarios.length + unfairPlans.length >= runs.length && unfinished.length === 0
  const ranEveryScenario = grader.scenarios
    .filter(({ limit }) => limit === undefined || execution.canReach(limit.quantity))
    .every(({ name }) => scenarios.includes(name))
  const skippedCheck = checks.some(
    ({ required, status, notApplicable }) => required && !notApplicable && status === 'skipped',
  )
  return execution.isRepeatable && finishedEveryRun && ranEveryScenario && !missedGoal && !skippedCheck
}
