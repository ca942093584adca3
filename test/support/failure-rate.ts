import type { Check, Grader } from '../../lib/rules/grader/grader.ts'
import type { ProgramMain } from './in-process-program.ts'
import { runPlan } from './run.ts'
import { buildScenarioPlan } from './task-grading.ts'

/** Returns the fraction of runs that fail, on seeds that grading doesn't use. */
export function measureFailureRate(
  grader: Grader,
  main: ProgramMain,
  scenario: string,
  evaluate: Check['evaluate'],
  runs: number,
): number {
  const plans = Array.from({ length: runs }, (_, index) => buildScenarioPlan(grader, scenario, 7001 + index))
  return plans.filter((plan) => evaluate(runPlan(main, plan)).kind === 'fails').length / runs
}

export function getCheck({ checks }: Grader, id: string): Check {
  const check = checks.find((candidate) => candidate.id === id)
  if (check === undefined) throw new Error(`no check ${id}`)
  return check
}
