import { defaultSeed } from '../course/track/default-seed.ts'
import type { UserSession } from '../course/workspace/learner.ts'
import { readAttempts } from '../course/workspace/record.ts'
import type { TaskSubmission } from '../course/workspace/submission.ts'
import type { GradeResult } from '../grading/grade/result.ts'
import type { Report } from '../report/report.ts'
import { recordGrading } from './grade-submission.ts'
import { loadLastResult } from './load-runs.ts'
import { saveRuns } from './saved-runs.ts'

/** Why the UI grades: the learner asked, saved a file, or opened a task whose program has no current result. */
export type GradingTrigger = 'request' | 'save' | 'opening'

const minAttemptGapMs = 60_000

/** Like `recordGrading`, except that a grading that the learner didn't ask for may not count as an attempt. */
export function recordUiGrading(
  submission: TaskSubmission,
  result: GradeResult,
  trigger: GradingTrigger,
  session: UserSession,
): void {
  // A half-typed program doesn't even replace the saved result.
  if (trigger !== 'request' && result.report.verdict === 'build-error') return
  if (isAttempt(submission, result.report, trigger, session.date()))
    recordGrading(submission, result, defaultSeed, session)
  else saveRuns(submission, result, session)
}

/**
 * How often an editor saves mustn't decide the count. So a save is an attempt only if it changes the learner's progress,
 * or if it changes the program a minute or more after the last attempt.
 */
function isAttempt(
  { task, workspace }: TaskSubmission,
  report: Report,
  trigger: GradingTrigger,
  now: string,
): boolean {
  if (trigger === 'request' || workspace === undefined) return true
  // The file may be a copy from an earlier task, or the stub of an earlier release.
  if (trigger === 'opening' && report.verdict !== 'passed') return false
  const last = readAttempts(workspace, task.number).at(-1)
  if (last === undefined) return true
  const wasInOtherLanguage = last.program !== undefined
  const changesProgress =
    toStanding(last.verdict) !== toStanding(report.verdict) || last.stars !== report.stars
  if (wasInOtherLanguage || changesProgress) return true
  if (trigger === 'opening') return false
  const hasWaited = Date.parse(now) - Date.parse(last.at) >= minAttemptGapMs
  return hasWaited && loadLastResult(task, workspace)?.report.programHash !== report.programHash
}

/** Progress doesn't distinguish the ways to fail. */
const toStanding = (verdict: string) =>
  verdict === 'passed' || verdict === 'inconclusive' ? verdict : 'failed'
