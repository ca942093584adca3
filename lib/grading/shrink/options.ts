import type { Task } from '../../course/track/task.ts'
import type { Check, Grader } from '../../rules/grader/grader.ts'
import type { Mistake } from '../../rules/mistakes/mistake.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { FailingRun } from '../evaluate/evaluate.ts'

export type ShrinkOptions = {
  task: Task
  grader: Grader
  check: Check
  failingRun: FailingRun
  /** The diagnosed mistake. A smaller run must still have evidence for it. */
  mistake?: Mistake | undefined
  program: Bundle
  /** The reference solution. A smaller plan is only accepted if the reference passes the check on it. */
  reference: Bundle
  sandbox: ProgramRunner
  /** Called with the initial run, and then with each smaller one. */
  onShrink(failingRun: FailingRun): void
  /** Stops shrinking early and keeps the smallest counterexample found so far. */
  shrinkSignal?: AbortSignal | undefined
}
