import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { gradeRuns } from '../../../lib/grading/grade/grade.ts'
import { buildJob, type GradeOptions } from '../../../lib/grading/grade/job.ts'
import { runScenarios } from '../../../lib/grading/grade/run-scenarios.ts'
import type { PlannedRun } from '../../../lib/rules/grader/planned-runs.ts'

/**
 * Returns a test of whether a program passes these runs with the stars that the solution in `options.file` earns. Throws if
 * the solution doesn't pass.
 */
export async function createSurvivalTest(options: GradeOptions, runs: PlannedRun[]) {
  const { report } = await gradeRuns(options, runs)
  if (report.verdict !== 'passed') throw new Error(`The solution of ${options.task.number} must pass.`)
  const missedStars = report.checks.filter(({ status }) => status === 'failed').map(({ id }) => id)

  return async function survives(source: string): Promise<boolean> {
    const folder = mkdtempSync(path.join(tmpdir(), 'mutants-'))
    const file = path.join(folder, 'mutant.ts')
    writeFileSync(file, source)
    const job = await buildJob({ ...options, file }, runs).finally(() => rmSync(folder, { recursive: true }))
    if (job.bundled.kind !== 'built') return false
    // One run at a time, because grading would go on after a failure, to give every check a result.
    for (const run of job.runs) {
      const { standing, missedGoal, checks } = await runScenarios({ ...job, runs: [run] })
      const hasNewFailure = [...checks].some(
        ([{ id }, { failingRuns }]) => failingRuns.length > 0 && !missedStars.includes(id),
      )
      if (standing !== 'holds' || missedGoal || hasNewFailure) return false
    }
    return true
  }
}
