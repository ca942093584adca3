import { catchUserError } from '../common/user-error.ts'
import { tryRefreshTypes } from '../course/workspace/create.ts'
import { pinProgram } from '../course/workspace/current-program.ts'
import {
  appendEntry,
  appendLocalEntry,
  type GradingAttempt,
  readAttempts,
} from '../course/workspace/journal.ts'
import type { UserSession } from '../course/workspace/learner.ts'
import type { TaskSubmission } from '../course/workspace/submission.ts'
import type { Report } from '../report/report.ts'
import { findCredit, type GradedProgram, isPartlyChecked } from './credit.ts'
import type { SubmissionResult } from './grade-submission.ts'
import { keepPassedProgram } from './passed-programs.ts'
import { saveRuns } from './saved-runs.ts'

/** Why a program is graded: the learner asked, saved a file, or opened a task whose program has no current result. */
export type GradingTrigger = 'request' | 'save' | 'opening'

/** Saves the result, keeps a passing program, and records the learner's progress. Throws a UserError if recording fails. */
export function recordGrading(
  submission: TaskSubmission,
  result: SubmissionResult,
  seed: number,
  session: UserSession,
  trigger: GradingTrigger,
): void {
  const { workspace, task, file } = submission
  if (workspace) pinProgram(workspace, task, file, session.date())
  // A half-typed program doesn't even replace the saved result.
  if (trigger !== 'request' && result.report.verdict === 'build-error') return
  keepIfPassed(submission, result, session)
  saveRuns(submission, result, session)
  recordProgress(submission, result.report, seed, session, trigger)
}

/** A failure to keep the program must not cost the learner the pass. */
function keepIfPassed(
  { workspace }: TaskSubmission,
  { report, sources }: SubmissionResult,
  session: UserSession,
): void {
  if (report.verdict !== 'passed' || report.isStub || sources === undefined) return
  const error = workspace && catchUserError(() => keepPassedProgram(workspace, report.task, sources))
  if (error) session.notify(error.message)
}

/** Like `recordGrading`, but returns any error instead of throwing it. */
export function tryToRecord(...args: Parameters<typeof recordGrading>): unknown {
  try {
    recordGrading(...args)
    return undefined
  } catch (recordError) {
    return recordError
  }
}

/**
 * Records the attempt, if the program counts as the learner's. Throws a UserError if the journal can't be written.
 *
 * Git's writes start gradings too, and Git won't pop a stash, switch branches or merge over a changed journal. So a grading
 * that the learner didn't request changes the journal only for a first pass or a new star.
 */
export function recordProgress(
  graded: GradedProgram,
  report: Report,
  seed: number,
  session: UserSession,
  trigger: GradingTrigger,
): void {
  const credit = findCredit(graded, session.cwd)
  if (credit.kind !== 'counts') return
  const { workspace } = credit
  const { task, verdict, stars } = report
  const attempt: GradingAttempt = { task, at: session.date(), verdict, stars, seed }
  if (credit.program !== undefined) {
    attempt.program = credit.program
    attempt.isCommand = credit.isCommand
    attempt.isPartial = isPartlyChecked(report)
  }
  const reason = trigger === 'request' ? trigger : findGain(attempt, readAttempts(workspace, task))
  if (reason === undefined) return
  const error =
    verdict === 'passed' &&
    !report.isStub &&
    catchUserError(() => appendLocalEntry(workspace, { kind: 'attempt', ...attempt }))
  if (error) session.notify(error.message)
  if (reason === 'passes-again') return
  tryRefreshTypes(workspace)
  if (!report.isStub) appendEntry(workspace, { kind: 'attempt', ...attempt })
}

/** A `new-best` is the program's first pass, or one with more stars. `passes-again` only clears a failed attempt. */
function findGain(
  attempt: GradingAttempt,
  history: GradingAttempt[],
): 'new-best' | 'passes-again' | undefined {
  if (attempt.verdict !== 'passed') return undefined
  const earlier = history.filter(({ program }) => program === attempt.program)
  if (earlier.every(({ verdict, stars }) => verdict !== 'passed' || stars < attempt.stars)) return 'new-best'
  return earlier.at(-1)?.verdict === 'passed' ? undefined : 'passes-again'
}
