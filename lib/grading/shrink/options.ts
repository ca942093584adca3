import type { Mistake } from '../../rules/mistakes/mistake.ts'
import type { Bundle } from '../../runtime/program/bundle.ts'
import type { FailedCheck, FailingRun } from '../evaluate/evaluate.ts'
import type { GradingContext } from '../evaluate/fairness.ts'

export type ShrinkOptions = FailedCheck &
  GradingContext & {
    /** The diagnosed mistake. A smaller run must still have evidence for it. */
    mistake?: Mistake | undefined
    program: Bundle
    /** The reference solution. A smaller plan is only accepted if the reference passes the check on it. */
    reference: Bundle
    /** Called with the initial run, and then with each smaller one. */
    onShrink(failingRun: FailingRun): void
    /** Stops shrinking early and keeps the smallest counterexample found so far. */
    shrinkSignal?: AbortSignal | undefined
  }
