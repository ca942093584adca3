import path from 'node:path'
import type { Task } from '../../course/track/task.ts'
import { hasFailed } from '../../grading/evaluate/evaluate.ts'
import { type ConfirmedRun, runAndConfirmEach } from '../../grading/evaluate/run-and-confirm.ts'
import { selectExecution } from '../../rules/grader/execution.ts'
import type { Grader } from '../../rules/grader/grader.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import { planRuns } from '../../rules/grader/planned-runs.ts'
import { bundleProgram } from '../../runtime/kinds/bundle.ts'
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
    const passingSeeds = await findPassingSeeds(task, grader, file, options)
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
  task: Task,
  grader: Grader,
  file: string,
  { seeds, sandbox }: VerifyOptions,
): Promise<number[]> {
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'build-error') return []
  const subject = {
    task,
    grader: selectExecution(bundled).adaptGrader(grader),
    sandbox,
    program: bundled.bundle,
  }
  const passed: number[] = []
  // Run the scenario that failed last time first: it will probably fail again.
  let lastFailedScenario: string | undefined
  for (let seed = 1; seed <= seeds; seed++) {
    const plans = planRuns(grader, seed).map(({ plan }) => plan)
    const first = plans.filter(({ scenario }) => scenario === lastFailedScenario)
    const others = plans.filter(({ scenario }) => scenario !== lastFailedScenario)
    let failedScenario: string | undefined
    const onOutcome = (outcome: ConfirmedRun) => {
      if (outcome.kind === 'judged' && hasFailed(outcome.evaluation))
        failedScenario ??= outcome.evaluation.run.plan.scenario
    }
    await runAndConfirmEach(subject, [...first, ...others], onOutcome, {
      getRunLimit: () => (failedScenario === undefined ? plans.length : 0),
    })
    if (failedScenario === undefined) passed.push(seed)
    else lastFailedScenario = failedScenario
  }
  return passed
}
