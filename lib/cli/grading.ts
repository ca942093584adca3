import { findPackageRoot } from '../course/track/root.ts'
import { recordAttempt } from '../course/workspace/record.ts'
import type { GradeResult } from '../grading/grade/grade.ts'
import type { GradeEvent } from '../grading/grade/grade-event.ts'
import type { Report } from '../grading/grade/report.ts'
import type { BundleResult } from '../runtime/sandbox/bundle.ts'
import type { ProgramRunner } from '../runtime/sandbox/sandbox.ts'
import type { Plan } from '../simulator/trace/plan.ts'
import type { CliContext } from './context.ts'
import { saveRuns } from './saved-runs.ts'
import type { TaskSubmission } from './submission.ts'

/** The seed of a grading that was given none, so that the same program always gets the same verdict. */
export const defaultSeed = 1

export type GradingOptions = {
  seed: number
  onEvent?: (event: GradeEvent) => void
  /** What there is to run of the program, where that is known. */
  bundled?: BundleResult
  /** A run that was seen before, to begin with. */
  rerunPlan?: Plan
  /** Ends the making smaller of a failing run when it aborts. */
  shrinkSignal?: AbortSignal
}

/** Grades a submission; records nothing. */
export async function gradeSubmission(
  sandbox: ProgramRunner,
  { task, file }: TaskSubmission,
  { now }: Pick<CliContext, 'now'>,
  options: GradingOptions,
): Promise<GradeResult> {
  const [{ grade }, { loadGrader }] = await Promise.all([
    import('../grading/grade/grade.ts'),
    import('../grading/grade/load-grader.ts'),
  ])
  const grader = await loadGrader(findPackageRoot(), task)
  return grade({ task, grader, file, sandbox, now, ...options })
}

/**
 * Keeps the failing runs, and records what came of grading the learner's own file. Throws a UserError where that
 * cannot be written. Says what was put right on the way.
 */
export function recordGrading(
  submission: TaskSubmission,
  graded: GradeResult,
  seed: number,
  context: CliContext,
): void {
  saveRuns(submission, graded, context)
  const { workspace } = submission
  if (workspace === undefined) return
  const { report } = graded
  const { date, notify } = context
  const { task, verdict, stars } = report
  const { notice } = recordAttempt(workspace, { task, at: date(), verdict, stars, seed })
  if (notice !== undefined) notify(notice)
}

export function isPassed({ verdict }: Report): boolean {
  return verdict === 'passed'
}
