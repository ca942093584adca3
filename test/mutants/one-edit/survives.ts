import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import type { Task } from '../../../lib/course/track/task.ts'
import { buildJob } from '../../../lib/grading/grade/job.ts'
import { runScenarios } from '../../../lib/grading/grade/run-scenarios.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'
import { planRuns } from '../../../lib/rules/grader/planned-runs.ts'
import type { ProgramRunner } from '../../../lib/runtime/sandbox/sandbox.ts'

/** Whether the program passes the runs of `grade --seed` with every star. The schedule search is left out. */
export async function survives(
  sandbox: ProgramRunner,
  task: Task,
  seed: number,
  source: string,
): Promise<boolean> {
  const grader = await loadGrader(findPackageRoot(), task)
  const folder = mkdtempSync(path.join(tmpdir(), 'mutants-'))
  const file = path.join(folder, 'mutant.ts')
  writeFileSync(file, source)
  const options = { task, grader, file, seed, sandbox, now: () => 0 }
  const job = await buildJob(options, planRuns(grader, seed)).finally(() =>
    rmSync(folder, { recursive: true }),
  )
  if (job.bundled.kind !== 'built') return false
  // One run at a time, because grading would go on after a failure, to give every check a result.
  for (const run of job.runs) {
    const { standing, missedGoal, checks } = await runScenarios({ ...job, runs: [run] })
    const hasFailedCheck = [...checks.values()].some(({ failingRuns }) => failingRuns.length > 0)
    if (standing !== 'holds' || missedGoal || hasFailedCheck) return false
  }
  return true
}
