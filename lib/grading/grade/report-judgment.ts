import { dependsOnClockOfReads } from '../evaluate/disturbed-run.ts'
import { evaluateRun, hasFailed } from '../evaluate/evaluate.ts'
import { restrictGraderToPlan } from '../evaluate/fairness.ts'
import { canIsolateReads, confirmWithIsolatedReads } from '../evaluate/isolated-reads.ts'
import { addExplanation } from './add-explanation.ts'
import { confirmDiagnosis, type SingleRun } from './confirm-diagnosis.ts'
import { findEarlierFailure } from './earliest-violation.ts'
import type { GradingJob } from './job.ts'
import {
  addDataDiagnosis,
  dateWrongChange,
  explainCounterexample,
  shrinkCounterexample,
} from './refine-counterexample.ts'
import { amendReport, buildGradeResult, type GradeResult } from './result.ts'
import { needsSharedGlobals } from './shared-globals.ts'
import type { Judgment } from './verdict.ts'

type ReportOptions = {
  /** Set if the judgment rests on one run instead of a whole grading. */
  singleRun?: SingleRun
  /** False if the report must show the very run that was judged. */
  shrinks?: boolean
}

/**
 * Turns a judgment into the result that a learner sees, for every command. Other runs may choose or refute the mistake,
 * but its diagnosis and the failure's steps are built on the featured run alone.
 */
export async function reportJudgment(
  job: GradingJob,
  judged: Judgment,
  { singleRun, shrinks = true }: ReportOptions = {},
): Promise<GradeResult> {
  // A stub has no bug to shrink, diagnose or explain.
  if (job.isStub) return amendReport(buildGradeResult(job, judged), { mistakes: [] })
  let judgment = singleRun ? await confirmDiagnosis(job, judged, singleRun) : judged
  const canRerun = job.execution.isRepeatable
  if (canRerun && shrinks)
    judgment = await dateWrongChange(job, await shrinkJudgment(job, judgment, singleRun))
  else
    judgment = {
      ...judgment,
      failure: (await findEarlierFailure(job, judgment, singleRun)) ?? judgment.failure,
    }
  if (canRerun) {
    judgment = await explainCounterexample(job, await addDataDiagnosis(job, judgment))
    judgment = { ...judgment, needsSharedGlobals: await needsSharedGlobals(job, judgment) }
  }
  return addExplanation(job, buildGradeResult(job, judgment))
}

/** Keeps the original run if the shrunk one fails only because of our reads, as `replay` wouldn't fail that one. */
export async function shrinkJudgment(
  job: GradingJob,
  judged: Judgment,
  singleRun?: SingleRun,
): Promise<Judgment> {
  const shrunk = await shrinkToEarliestFailure(job, judged, singleRun)
  const run = shrunk.failure?.failingRun.run
  if (job.bundled.kind !== 'built' || !run?.plan.shrunkFrom) return shrunk
  const failure = shrunk.failure
  if (
    failure?.kind === 'violation' &&
    (await dependsOnClockOfReads({ ...job, program: job.bundled.bundle }, failure))
  )
    return judged
  if (!canIsolateReads(run)) return shrunk
  const grader = await restrictGraderToPlan(job, run.plan)
  const subject = { ...job, grader, program: job.bundled.bundle }
  const evaluation = evaluateRun(grader, run)
  // A run that was shrunk for a star has no failure to confirm.
  if (!hasFailed(evaluation)) return shrunk
  return hasFailed(await confirmWithIsolatedReads(subject, evaluation)) ? shrunk : judged
}

/** Shrinking can uncover an earlier violation, which then leads the report, and is shrunk in turn. */
async function shrinkToEarliestFailure(
  job: GradingJob,
  judged: Judgment,
  singleRun: SingleRun | undefined,
): Promise<Judgment> {
  const shrunk = await shrinkCounterexample(job, judged)
  const earlier = await findEarlierFailure(job, shrunk, singleRun)
  if (earlier === undefined) return shrunk
  // The plan may not shrink any further, so it has to be marked with its new failure here.
  const { run, finding } = earlier.failingRun
  if (run.plan.shrunkFor) run.plan.shrunkFor = { check: earlier.check.id, reason: finding.reason }
  return shrinkCounterexample(job, { ...shrunk, failure: earlier })
}
