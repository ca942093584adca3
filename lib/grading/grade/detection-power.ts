import path from 'node:path'
import type { Task } from '../../course/track/task.ts'
import { bundleProgram } from '../../runtime/sandbox/bundle.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { indexTrace } from '../../simulator/trace/trace-index.ts'
import { wilsonInterval } from '../checks/statistics/wilson-interval.ts'
import { evaluateRun, isRequiredFailure } from './evaluate.ts'
import type { Grader } from './grader.ts'
import { loadGrader } from './load-grader.ts'
import { planRuns } from './planned-runs.ts'
import type { VerifyOptions } from './verify-programs.ts'

/** How often a task lets a wrong program pass. */
export type DetectionPower = {
  task: string
  program: string
  seeds: number
  passed: number
  /** The seeds that let it pass, for `grade --seed`. */
  passedWith: number[]
  /** With 95 % confidence the share of all seeds that let it pass is no larger: Wilson's bound, from 0 to 1. */
  atMost: number
}

/** Two-sided, so that 5 % of error lie on either side. */
const error = 0.1

/** Puts each program through the runs of seeds 1, 2, …, and every time until the first run that refuses it. */
export async function measureDetectionPower(
  task: Task,
  files: string[],
  trial: VerifyOptions,
): Promise<DetectionPower[]> {
  const { root, seeds, onProgram = () => {} } = trial
  const grader = await loadGrader(root, task)
  const powers: DetectionPower[] = []
  for (const file of files) {
    const program = path.parse(file).name
    const passedWith = await passesOf(grader, file, trial)
    const passed = passedWith.length
    onProgram(`${task.number} ${program}`)
    powers.push({
      task: task.number,
      program,
      seeds,
      passed,
      passedWith,
      atMost: wilsonInterval(passed, seeds, error).high,
    })
  }
  return powers
}

async function passesOf(grader: Grader, file: string, { seeds, sandbox }: VerifyOptions): Promise<number[]> {
  const bundled = await bundleProgram(file)
  if (bundled.kind === 'build-error') return []
  const passed: number[] = []
  /** The scenario that refused it last is likely to do so again, and goes first. */
  let telling: string | undefined
  for (let seed = 1; seed <= seeds; seed++) {
    const plans = planRuns(grader, seed).map(({ plan }) => plan)
    const first = plans.filter(({ scenario }) => scenario === telling)
    const others = plans.filter(({ scenario }) => scenario !== telling)
    let refusedBy: string | undefined
    const take = (trace: Trace) => {
      if (refuses(grader, trace)) refusedBy ??= trace.plan.scenario
    }
    await sandbox.run(bundled.bundle, [...first, ...others], take, {
      shouldStop: () => refusedBy !== undefined,
    })
    if (refusedBy === undefined) passed.push(seed)
    else telling = refusedBy
  }
  return passed
}

function refuses(grader: Grader, trace: Trace): boolean {
  const run = { trace, index: indexTrace(trace) }
  return trace.end.kind !== 'finished' || evaluateRun(grader, run).findings.some(isRequiredFailure)
}
