import { gradeRuns } from '../../lib/grading/grade/grade.ts'
import type { GradeOptions } from '../../lib/grading/grade/job.ts'
import type { PlannedRun } from '../../lib/rules/grader/planned-runs.ts'
import { bundleProgram } from '../../lib/runtime/kinds/bundle.ts'

/** Returns the result of the first run that doesn't pass, if any. Later runs and shrinking can't turn it into a pass. */
export async function gradeUntilFailure(options: GradeOptions, runs: PlannedRun[]) {
  const bundled = await bundleProgram(options.file)
  for (const run of runs) {
    const result = await gradeRuns({ ...options, bundled }, [run])
    if (result.report.verdict !== 'passed') return result
  }
  return undefined
}
