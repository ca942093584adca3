// docs/architecture.md follows one call of `grade` down to a learner's handler, and back.

import { type PlannedRun, planRuns, type SeededRun } from '../../rules/grader/planned-runs.ts'
import { buildDebrief } from '../lesson/build-debrief.ts'
import { buildJob, type GradeOptions, type GradingJob } from './job.ts'
import { addLastFailure, rerunLastFailure } from './last-failure.ts'
import { reportJudgment } from './report-judgment.ts'
import { amendReport, buildGradeResult, finishGrading, type GradeResult } from './result.ts'
import { runScenarios } from './run-scenarios.ts'
import { decideVerdict, type Judgment } from './verdict.ts'

/** Planning takes up to 150 ms, and every save of a program needs the same plans. */
let lastRuns: SeededRun[] = []

/** Grades a program on all of a task's scenarios. Throws HarnessFailure on an internal error. */
export async function grade(
  options: GradeOptions,
  beforeDebrief?: (result: GradeResult) => void,
): Promise<GradeResult> {
  lastRuns = planRuns(options.grader, options.seed, lastRuns)
  const job = await buildJob(options, lastRuns)
  const lastFailure = await rerunLastFailure(job)
  let tally = await runScenarios(job)
  if (lastFailure) tally = addLastFailure(job, tally, lastFailure)
  const judgment = await decideVerdict(job, tally)
  const result = await reportJudgment(job, judgment)
  // A debrief can take seconds, so a caller may want to keep the pass if it's interrupted.
  if (job.passed && result.report.verdict === 'passed') beforeDebrief?.(result)
  return finishGrading(job, await addDebrief(job, judgment, result))
}

export type GradeFunction = typeof grade

/** Gets a verdict and a diagnosis from these runs alone, without running anything else. */
export async function gradeRuns(options: GradeOptions, runs: PlannedRun[]): Promise<GradeResult> {
  const job = await buildJob(options, runs)
  const judgment = await decideVerdict(job, await runScenarios(job))
  return finishGrading(job, buildGradeResult(job, judgment))
}

/** After a pass, measures the program, if the caller asked for a debrief. */
export async function addDebrief(
  job: GradingJob,
  { tally }: Judgment,
  result: GradeResult,
): Promise<GradeResult> {
  const { passed, execution, onEvent } = job
  if (passed === undefined || result.report.verdict !== 'passed') return result
  onEvent({ kind: 'stage', stage: 'debriefing' })
  const gradedRuns = execution.isRepeatable ? tally.debriefRuns : undefined
  const isolatesReads = tally.witnesses.passed.some(({ plan }) => plan.isolatesReads)
  const debrief = await buildDebrief({ ...job, passed, gradedRuns, isolatesReads })
  const rematch = job.bundled.kind === 'built' && (await job.playRematch?.(job.bundled.bundle))
  return amendReport(result, { debrief: { ...debrief, ...(rematch && { rematch }) } })
}
