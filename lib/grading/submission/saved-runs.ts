import { createHash } from 'node:crypto'
import { statSync } from 'node:fs'
import type { Task } from '../../course/track/task.ts'
import type { UserSession } from '../../course/workspace/learner.ts'
import { locateWorkspace } from '../../course/workspace/learner.ts'
import { type ReadRunResult, readRun, saveRun } from '../../course/workspace/runs.ts'
import type { TaskSubmission } from '../../course/workspace/submission.ts'
import { statePath, type Workspace } from '../../course/workspace/workspace.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { GradeResult } from '../grade/grade.ts'
import type { Report } from '../grade/report.ts'
import { runIdForPlan } from '../grade/run-id.ts'

export type SavedRun = Trace & { programHash: string }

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
      saveRun(workspace, getResultKey(report.task), { report, exhibit: featured?.id } satisfies SavedResult)
  } catch (error) {
    // A failed save doesn't invalidate the verdict.
    if (!(error instanceof UserError)) throw error
    session.notify(error.message)
  }
}

export function loadSavedRun(
  submission: TaskSubmission,
  id: string,
  session: UserSession,
): SavedRun | undefined {
  const workspace = findWorkspaceForRuns(submission, session)
  // A run that failed with the workspace file can also be replayed with another file, such as a fixed copy.
  const saved = [getRunKey(id, submission), id]
    .map((key) => workspace && readRun(workspace, key))
    .find((result) => result?.kind === 'found')
  if (saved === undefined) return undefined
  const run = saved.data as Partial<SavedRun> | null
  return run?.plan !== undefined && runIdForPlan(submission.task.number, run.plan) === id
    ? (run as SavedRun)
    : undefined
}

/** Loads the task's latest report. Its featured run is read lazily. */
export function loadLastResult(
  task: string,
  workspace: Workspace,
): { report: Report; featuredRun: Trace | undefined } | undefined {
  const saved = readRun(workspace, getResultKey(task))
  if (saved.kind !== 'found') return undefined
  const { report, exhibit: id } = saved.data as SavedResult
  let run: ReadRunResult | undefined
  return {
    report,
    get featuredRun() {
      run ??= id === undefined ? undefined : readRun(workspace, id)
      return run?.kind === 'found' ? (run.data as SavedRun) : undefined
    },
  }
}

/** When the task's latest report was saved, as a file's `mtimeMs`. */
export function getGradedTime(task: string, workspace: Workspace): number | undefined {
  return statSync(statePath(workspace, 'runs', `${getResultKey(task)}.json`), { throwIfNoEntry: false })
    ?.mtimeMs
}

/** Returns the number of the most recently graded task. */
export function findLastGradedTask(tasks: Task[], workspace: Workspace): string | undefined {
  const graded = tasks.flatMap(({ number }) => {
    const at = getGradedTime(number, workspace)
    return at === undefined ? [] : [{ number, at }]
  })
  return graded.sort((a, b) => b.at - a.at)[0]?.number
}

/** Loads the featured run of the most recently graded task. */
export function loadLastRun(tasks: Task[], workspace: Workspace): Trace | undefined {
  const task = findLastGradedTask(tasks, workspace)
  return task === undefined ? undefined : loadLastResult(task, workspace)?.featuredRun
}

/** The on-disk format. `exhibit` is the ID of the featured run. */
type SavedResult = { report: Report; exhibit: string | undefined }

const getResultKey = (task: string) => `${task}-last`

/** Adds a hash of the path for non-workspace files, so that their runs don't overwrite the learner's. */
function getRunKey(id: string, { workspace, file }: TaskSubmission): string {
  return workspace === undefined ? `${id}.${createHash('sha256').update(file).digest('hex').slice(0, 8)}` : id
}
