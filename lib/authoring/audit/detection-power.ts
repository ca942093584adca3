import path from 'node:path'
import type { Task } from '../../course/track/task.ts'
import { evaluateRun, hasFailed } from '../../grading/evaluate/evaluate.ts'
import { superviseHeavyRuns } from '../../grading/evaluate/heavy-runs.ts'
import { Run } from '../../rules/checks/run.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import { planRuns } from '../../rules/grader/planned-runs.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { wilsonInterval } from '../../theory/statistics/wilson-interval.ts'
import type { VerifyOptions } from './verify-programs.ts'

/** How often a buggy program passes a task. */
export type DetectionPower = {
  task: string
  program: string
  seeds: number
  passed: number
  /** The seeds that it passed with, for `grade --seed`. */
  passingSeeds: number[]
  /** The 95% Wilson upper bound on the pass rate, from 0 to 1. */
  passRateUpperBound: number
}

/** A two-sided 90% interval gives a one-sided 95% bound. */
const alpha = 0.1

/** Grades each program with seeds 1, 2, …, stopping each seed at its first failing run. */
export async function measureDetectionPower(
  task: Task,
  files: string[],
  options: VerifyOptions,
): Promise<DetectionPower[]> {
  const { root, seeds, onProgram = () => {} } = options
  const grader = await loadGrader(root, task)
  const results: DetectionPower[] = []
  for (const file of files) {
    const program = path.parse(file).name
    const passingSeeds = await findPassingSeeds(grader, file, options)
    const passed = passingSeeds.length
    onProgram(`${task.number} ${program}`)
    results.push({
      task: task.number,
      program,
      seeds,
      passed,
      passingSeeds,
      passRateUpperBound: wilsonInterval(passed, seeds, alpha).high,
    })
  }
  return results
}

async function findPassingSeeds(
  grader: Grader,
  file: string,
  { seeds, sandbox }: VerifyOptions,
): Promise<number[]> {
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'build-error') return []
  const passed: number[] = []
  // Run the scenario that failed last time first: it will probably fail again.
  let lastFailedScenario: string | undefined
  for (let seed = 1; seed <= seeds; seed++) {
    const plans = planRuns(grader, seed).map(({ plan }) => plan)
    const first = plans.filter(({ scenario }) => scenario === lastFailedScenario)
    const others = plans.filter(({ scenario }) => scenario !== lastFailedScenario)
    let failedScenario: string | undefined
    const onTrace = (trace: Trace) => {
      if (hasFailed(evaluateRun(grader, new Run(trace)))) failedScenario ??= trace.plan.scenario
    }
    await sandbox.run(bundled.bundle, [...first, ...others], onTrace, {
      ...superviseHeavyRuns(grader),
      getRunLimit: () => (failedScenario === undefined ? plans.length : 0),
    })
    if (failedScenario === undefined) passed.push(seed)
    else lastFailedScenario = failedScenario
  }
  return passed
}
