// Grades every solution and variant on many seeds, and then fuzzes it. Fails if a correct program is ever rejected,
// or if its stars depend on the seed.
// Usage: npm run sweep -- [--seeds 20] [--runs 1000] [task…]

import { availableParallelism } from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { setFlagsFromString } from 'node:v8'
import { groupBy } from '../../lib/common/collections.ts'
import { findPackageRoot } from '../../lib/course/track/root.ts'
import { listPrograms, solutionFile } from '../../lib/course/track/solutions.ts'
import { fuzz } from '../../lib/grading/grade/fuzz.ts'
import { gradeRuns } from '../../lib/grading/grade/grade.ts'
import type { GradeOptions } from '../../lib/grading/grade/job.ts'
import type { CheckResult, Report } from '../../lib/report/report.ts'
import { loadGrader } from '../../lib/rules/grader/load-grader.ts'
import { getGeneratedScenarios, isGeneratedPlan, planRuns } from '../../lib/rules/grader/planned-runs.ts'
import { jitFlags } from '../../lib/runtime/sandbox/jit-flags.ts'
import { Sandbox } from '../../lib/runtime/sandbox/sandbox.ts'
import { selectTasks } from '../support/select-tasks.ts'

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: 'string', default: '20' }, runs: { type: 'string', default: '1000' } },
})
const [seeds, minGeneratedRuns] = [Number(values.seeds), Number(values.runs)]
if (![seeds, minGeneratedRuns].every(Number.isSafeInteger))
  throw new Error('--seeds and --runs must be integers.')

setFlagsFromString(jitFlags.join(' '))
const root = findPackageRoot()
const sandbox = new Sandbox(path.join(root, 'dist'), Math.min(availableParallelism(), 4))
try {
  for (const task of selectTasks(positionals)) {
    const grader = await loadGrader(root, task)
    for (const file of [solutionFile(task), ...listPrograms(task, 'variants')])
      await sweep({ task, grader, file, seed: 1, sandbox, now: () => performance.now() })
  }
} finally {
  sandbox.close()
}

/** The gradings' generated runs count toward `--runs`. */
async function sweep(options: GradeOptions): Promise<void> {
  const { task, grader, file, now } = options
  const startedAt = now()
  const failures: string[] = []
  const lostStars: { seed: number; check: CheckResult }[] = []
  let generated = 0
  for (let seed = 1; seed <= seeds; seed++) {
    const runs = planRuns(grader, seed)
    const { report } = await gradeRuns({ ...options, seed }, runs)
    for (const check of report.checks)
      if (!check.required && check.status === 'failed') lostStars.push({ seed, check })
    const unfair = report.notes?.find(({ id }) => id === 'unfair-runs')
    if (report.verdict !== 'passed') failures.push(`seed ${seed}: ${describeFailure(report)}`)
    else if (unfair) failures.push(`seed ${seed}: ${unfair.message}`)
    else generated += runs.filter(({ plan }) => isGeneratedPlan(grader, plan)).length
  }
  for (const [id, losses] of groupBy(lostStars, ({ check }) => check.id))
    if (losses.length < seeds)
      failures.push(
        `seeds ${losses.map(({ seed }) => seed).join(', ')} lose the star ${id}: ${losses[0].check.message}`,
      )
  if (generated < minGeneratedRuns && getGeneratedScenarios(grader).length > 0) {
    const { coverage, unfairRuns, failure } = await fuzz(options, { runs: minGeneratedRuns - generated })
    generated += coverage.runs
    if (failure) failures.push(`fuzz: ${describeFailure(failure.report)}`)
    if (unfairRuns > 0) failures.push(`fuzz: our solution also fails ${unfairRuns} of the runs.`)
  }
  if (failures.length > 0) process.exitCode = 1
  const seconds = Math.round((now() - startedAt) / 1000)
  const summary = `${task.number} ${path.basename(file)}: ${seeds} seeds, ${generated} generated runs, ${seconds} s`
  process.stdout.write(`${failures.length === 0 ? 'ok' : 'FAILED'} ${[summary, ...failures].join('\n  ')}\n`)
}

function describeFailure({ fatalError, checks }: Report): string {
  const check = checks.find(({ status, required }) => required && status === 'failed')
  return check ? `${check.replay}: ${check.message}` : fatalError
}
