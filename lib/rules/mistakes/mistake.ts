import type { Evidence } from '../checks/evidence.ts'
import type { Violation } from '../checks/finding.ts'
import type { Run } from '../checks/run.ts'

/** A common bug that can be recognized from a trace. */
export type Mistake = {
  slug: string
  /** What the detector saw. If that is only a symptom, name the symptom: a trace rarely tells missing code from broken code. */
  title: string
  /** Why it happens. If another bug could give the same trace, offer the usual reason as a possibility ("may"). */
  cause: string
  /** Things to check, with "if" before code that the program may not have. A short report has three rows for this and the title. */
  fix: string
  /** For a mistake that several tasks share, the task that has its example program. */
  exampleTask?: string
  /** Limits the mistake to failed checks with one of these reason codes. A run that hit a cap has the reason "capped". */
  reasons?: string[]
  /**
   * Yields each observation of this mistake in a failing run. The grader reports the first one that is about the failure
   * on display (see `createRelevanceTest`). `finding` is undefined if the run ended abnormally.
   */
  evidence(run: Run, finding?: Violation): Iterable<Evidence>
  /**
   * Whether a run, passing or failing, shows that the program doesn't have this bug, for example by doing what `fix` says.
   * Evidence that could be a coincidence needs this, because grading looks for it in many runs, and shrinking preserves it.
   */
  isRefutedBy?(run: Run, hasFailed: boolean): boolean
  /** Also calls `evidence` on runs in which the program threw or hung. */
  explainsCrashes?: boolean
  /** Keeps this mistake's more specific fix if reruns trace the failure to an unusual key or value. */
  explainsUnusualData?: boolean
  /** Disables this diagnosis in real time. */
  needsExactTiming?: boolean
}
