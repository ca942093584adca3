// build ─▶ run ─▶ tally ─▶ select a failure ─▶ shrink and explain ─▶ report
//
// Each stage takes a value and returns a new one. `fuzz`, `replay` and `explore` find their own runs, and share
// `reportJudgment`.

import { type PlannedRun, planRuns } from '../../rules/grader/planned-runs.ts'
import { addDebrief } from './amend-result.ts'
import { buildJob, type GradeOptions } from './job.ts'
import { judgeProgram, judgeRuns } from './judge.ts'
import { reportJudgment } from './report-judgment.ts'
import { buildGradeResult, finishGrading, type GradeResult } from './result.ts'

/** Planning takes up to 150 ms, and every save of a program needs the same plans. */
let lastRuns: PlannedRun[] = []

/** Grades a program on all of a task's scenarios. Throws HarnessFailure on an internal error. */
export async function grade(
  options: GradeOptions,
  beforeDebrief?: (result: GradeResult) => void,
): Promise<GradeResult> {
  lastRuns = planRuns(options.grader, options.seed, lastRuns)
  const job = await buildJob(options, lastRuns)
  const judgment = await judgeProgram(job)
  const result = await reportJudgment(job, judgment)
  // A debrief can take seconds, so a caller may want to keep the pass if it's interrupted.
  if (job.passed && result.report.verdict === 'passed') beforeDebrief?.(result)
  return finishGrading(job, await addDebrief(job, judgment, result))
}

export type GradeFunction = typeof grade

/** Gets a verdict and a diagnosis from these runs alone, without running anything else. */
export async function gradeRuns(options: GradeOptions, runs: PlannedRun[]): Promise<GradeResult> {
  const job = await buildJob(options, runs)
  const judgment = await judgeRuns(job)
  return finishGrading(job, buildGradeResult(job, judgment))
}
