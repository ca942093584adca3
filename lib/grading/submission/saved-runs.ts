import { createHash } from 'node:crypto'
import type { UserSession } from '../../course/workspace/learner.ts'
import { locateWorkspace } from '../../course/workspace/learner.ts'
import { saveRun } from '../../course/workspace/runs.ts'
import type { TaskSubmission } from '../../course/workspace/submission.ts'
import type { Workspace } from '../../course/workspace/workspace.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { GradeResult } from '../grade/grade.ts'
import { runIdForPlan } from '../report/run-id.ts'

/** Runs are saved in the submission's workspace, or else in the current one. */
export function findWorkspaceForRuns(
  { workspace }: TaskSubmission,
  { cwd }: Pick<UserSession, 'cwd'>,
): Workspace | undefined {
  return workspace ?? locateWorkspace(cwd)
}

/** Saves the runs that a report references, for replay. For a workspace file, also saves the report. */
export function saveRuns(submission: TaskSubmission, result: GradeResult, session: UserSession): void {
  const workspace = findWorkspaceForRuns(submission, session)
  if (workspace === undefined) return
  const { report, featuredRun, failures } = result
  const { programHash } = report
  const featured = featuredRun && { id: runIdForPlan(report.task, featuredRun.plan), trace: featuredRun }
  const others = failures.filter(({ id }) => id !== featured?.id)
  try {
    for (const { id, trace } of featured === undefined ? others : [...others, featured])
      saveRun(workspace, getRunKey(id, submission), { ...trace, programHash })
    if (submission.workspace !== undefined)
      saveRun(workspace, getResultKey(report.task), { report, featuredRunId: featured?.id })
  } catch (error) {
    // A failed save doesn't invalidate the verdict.
    if (!(error instanceof UserError)) throw error
    session.notify(error.message)
  }
}

export const getResultKey = (task: string) => `${task}-last`

/** Adds a hash of the path for non-workspace files, so that their runs don't overwrite the learner's. */
export function getRunKey(id: string, { workspace, file }: TaskSubmission): string {
  return workspace === undefined ? `${id}.${createHash('sha256').update(file).digest('hex').slice(0, 8)}` : id
}
