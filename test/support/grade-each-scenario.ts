import { gradeRuns } from '../../lib/grading/grade/grade.ts'
import type { GradeOptions } from '../../lib/grading/grade/job.ts'
import type { GradeResult } from '../../lib/grading/grade/result.ts'
import { planRuns } from '../../lib/rules/grader/planned-runs.ts'

/** Grades the first run of each scenario. For a test of the sandbox, where other seeds would run the same code again. */
export function gradeEachScenario(options: GradeOptions): Promise<GradeResult> {
  const runs = planRuns(options.grader, options.seed)
  const firstRuns = runs.filter((run) => runs.find(({ scenario }) => scenario === run.scenario) === run)
  return gradeRuns(options, firstRuns)
}
