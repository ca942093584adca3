// The stages that replace a judgment's counterexample with one that's easier to read, or rerun it to find its cause.

import { explainExit } from '../../report/fatal-error.ts'
import { crashCheckId } from '../../rules/checks/crash-steps.ts'
import { findCauseStep } from '../../rules/checks/steps.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import { buildFailedResult, type FailedCheck, type FailingRun } from '../evaluate/evaluate.ts'
import { bundleSolution } from '../evaluate/fairness.ts'
import { runAndCheck } from '../evaluate/run-and-check.ts'
import { diagnoseSelection, type FeaturedFailure } from '../evaluate/select-failure.ts'
import { compareWithObserved } from '../evaluate/unobserved-runs.ts'
import { addCounterfactual } from '../shrink/counterfactuals.ts'
import { findCrashFailure } from '../shrink/crash-failure.ts'
import { shrinkFailure } from '../shrink/shrink.ts'
import { diagnoseData } from '../unusual-data/diagnose-data.ts'
import type { GradingJob } from './job.ts'
import type { Judgment } from './verdict.ts'

/** Shrinks the run that crashed, or else the leading check's. */
export async function shrinkCounterexample(job: GradingJob, judgment: Judgment): Promise<Judgment> {
  const { bundled, grader } = job
  const crash = judgment.fatalError?.isUnsupported ? undefined : findCrashFailure(judgment.tally)
  if (crash === undefined || bundled.kind !== 'built')
    return replaceCounterexample(job, judgment, (failure, program) => shrink(job, failure, program))
  const { run } = await shrink(
    { ...job, grader: { ...grader, checks: [crash.check] } },
    crash,
    bundled.bundle,
  )
  const fatalError = await explainExit(run, bundled.bundle, job)
  return { ...judgment, tally: { ...judgment.tally, fatalRun: run }, fatalError }
}

async function shrink(
  job: GradingJob,
  failure: FailedCheck | FeaturedFailure,
  program: Bundle,
): Promise<FailingRun> {
  const { task, grader, sandbox, onEvent, shrinkSignal } = job
  const onShrink = (failingRun: FailingRun) => {
    const failed = buildFailedResult(failure.check, task.number, failingRun)
    onEvent({ kind: 'shrinking', trace: failingRun.run.trace, failed })
  }
  // No earlier event has a crash's error, so it mustn't wait for our solution to build.
  if (failure.check.id === crashCheckId) onShrink(failure.failingRun)
  const reference = await bundleSolution(task)
  return shrinkFailure({ ...failure, task, grader, sandbox, program, reference, onShrink, shrinkSignal })
}

/**
 * To save time, a stdin/stdout broadcast node is read only when it may have got a new value. If a timer invents or loses
 * one, the trace blames a later message. So this repeats such a failure with a read after every call.
 */
export function dateWrongChange(job: GradingJob, judgment: Judgment): Promise<Judgment> {
  return replaceCounterexample(job, judgment, async ({ check, failingRun }, program) => {
    const { plan, events } = failingRun.run.trace
    const blamed = events[findCauseStep(failingRun.finding.steps)?.eventId ?? -1]
    const maySkipReads = job.execution.usesStdio && plan.replicas?.kind === 'value-set' && !plan.readsAlways
    if (!maySkipReads || !['learn', 'forget', 'repeat', 'unreadable'].includes(blamed?.kind ?? ''))
      return failingRun
    const grader = { ...job.grader, checks: [check] }
    const { run, findings } = await runAndCheck({ ...job, grader, program }, { ...plan, readsAlways: true })
    const finding = findings[0]?.finding
    const isEarlier =
      finding?.kind === 'fails' &&
      finding.reason === failingRun.finding.reason &&
      finding.at < failingRun.finding.at
    return isEarlier ? { run, finding } : failingRun
  })
}

/** Tests whether one unusual key or value decides the failure or the crash. */
export async function addDataDiagnosis(job: GradingJob, judgment: Judgment): Promise<Judgment> {
  const { task, grader, sandbox, bundled, shrinkSignal: signal } = job
  if (bundled.kind !== 'built' || judgment.failure?.failingRun.run.plan.unobserved) return judgment
  const options = { task, grader, sandbox, program: bundled.bundle, signal }
  return { ...judgment, dataDiagnosis: await diagnoseData(options, judgment) }
}

/** If no known mistake explains the failure, marks the one message or fault that decides it. */
export function explainCounterexample(job: GradingJob, judgment: Judgment): Promise<Judgment> {
  const { grader, sandbox, shrinkSignal: signal } = job
  return replaceCounterexample(job, judgment, async (failure, program) => {
    if (failure.failingRun.run.plan.unobserved)
      return compareWithObserved({ grader, sandbox, program }, failure.failingRun)
    return (judgment.dataDiagnosis ?? diagnoseSelection(judgment))
      ? failure.failingRun
      : addCounterfactual({ ...failure, grader, sandbox, program, signal })
  })
}

async function replaceCounterexample(
  { bundled }: GradingJob,
  judgment: Judgment,
  replace: (failure: FeaturedFailure, program: Bundle) => Promise<FailingRun>,
): Promise<Judgment> {
  const { failure, tally } = judgment
  if (bundled.kind !== 'built' || failure?.kind !== 'violation' || tally.fatalRun) return judgment
  return { ...judgment, failure: { ...failure, failingRun: await replace(failure, bundled.bundle) } }
}
