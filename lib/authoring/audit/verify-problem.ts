import { HarnessFailure } from '../../common/harness-failure.ts'
import type { Task } from '../../course/track/task.ts'
import { runProblem } from '../../grading/lesson/run-problem.ts'
import type { Problem } from '../../rules/grader/lesson.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { validateSteps } from './verify-programs.ts'

/** `message` says what went wrong, and is empty if `isShown`. */
export type ProblemResult = { task: string; isShown: boolean; message: string }

/** Verifies that our program finishes the task's problem run and breaks its rule, with steps that match the trace. */
export async function verifyProblem(
  task: Task,
  problem: Problem,
  sandbox: ProgramRunner,
): Promise<ProblemResult> {
  try {
    const { failure, trace } = await runProblem(task, problem, { passed: new Map(), sandbox })
    const defect = validateSteps(failure.steps ?? [], trace)
    if (defect === undefined) return { task: task.number, isShown: true, message: '' }
    return { task: task.number, isShown: false, message: `The failure's steps are invalid: ${defect}.` }
  } catch (error) {
    if (!(error instanceof HarnessFailure)) throw error
    return { task: task.number, isShown: false, message: error.message }
  }
}
