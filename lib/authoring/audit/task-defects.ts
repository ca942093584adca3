// Grading tolerates a bug in a task's own code, because it mustn't cost a learner the verdict. `dev check` reports it.

import { buildExampleHistory } from '../../analysis/history/example-history.ts'
import { buildNetworkView } from '../../analysis/propagation/network-view.ts'
import { defaultSeed } from '../../course/track/default-seed.ts'
import { solutionFile, starsFile } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import { runOurProgram } from '../../grading/lesson/programs.ts'
import { runProblemDesign } from '../../grading/lesson/run-problem.ts'
import type { Report } from '../../report/report.ts'
import type { Run } from '../../rules/checks/run.ts'
import type { Check, Grader } from '../../rules/grader/grader.ts'
import { buildSeededPlan } from '../../rules/grader/planned-runs.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'

/** `check` is a check's ID, and `file` is the program that was being graded. */
export type TaskDefect = { task: string; message: string } & (
  | { kind: 'check-threw'; check: string; file: string; scenario: string }
  | { kind: 'star-not-earned'; check: string; file: string; seed: number }
  | { kind: 'debrief-failed' | 'example-failed' }
)

/** Returns a grader that grades the same way, but calls `onError` when a check throws. */
export function watchChecks(
  grader: Grader,
  onError: (check: Check, run: Run, error: unknown) => void,
): Grader {
  function watch<Result>(check: Check, interpret: (run: Run) => Result) {
    return (run: Run) => {
      try {
        return interpret(run)
      } catch (error) {
        onError(check, run, error)
        throw error
      }
    }
  }
  const checks = grader.checks.map((check) => ({
    ...check,
    evaluate: watch(check, check.evaluate),
    ...(check.judges && { judges: watch(check, check.judges) }),
  }))
  return { ...grader, checks }
}

/** `report` must cover all scenarios. Only a pass is examined, because a failure has no stars and no debrief. */
export function findReportDefects(task: Task, file: string, seed: number, report: Report): TaskDefect[] {
  if (report.verdict !== 'passed') return []
  const defects: TaskDefect[] = []
  const expectedStars = file === starsFile(task) ? report.checks.filter(({ required }) => !required) : []
  for (const { id, status, message } of expectedStars) {
    if (status !== 'passed')
      defects.push({ kind: 'star-not-earned', task: task.number, check: id, file, seed, message })
  }
  const findings = report.debrief?.findings
  if (findings?.kind === 'unmeasured')
    defects.push({ kind: 'debrief-failed', task: task.number, message: findings.reason })
  return defects
}

/** Builds the example's table for our solution, and measures its metrics on both designs. */
export async function findExampleDefects(
  task: Task,
  { example, problem }: Grader,
  sandbox: ProgramRunner,
): Promise<TaskDefect[]> {
  if (example === undefined) return []
  try {
    const plan = buildSeededPlan({ name: 'example', plan: example.plan }, defaultSeed)
    const run = await runOurProgram(solutionFile(task), plan, sandbox)
    buildExampleHistory(buildNetworkView(run.trace), example.table ?? {})
    const earlierRun = problem && (await runProblemDesign(task, problem, defaultSeed, sandbox))
    for (const { measure } of example.metrics) {
      measure(run)
      if (earlierRun) measure(earlierRun)
    }
    return []
  } catch (error) {
    return [{ kind: 'example-failed', task: task.number, message: String(error) }]
  }
}
