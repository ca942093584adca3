import { createHash } from 'node:crypto'
import { statSync } from 'node:fs'
import type { Task } from '../course/track/task.ts'
import { type ReadRunResult, readRun, saveRun } from '../course/workspace/runs.ts'
import { statePath, type Workspace } from '../course/workspace/workspace.ts'
import type { GradeResult } from '../grading/grade/grade.ts'
import type { Report } from '../grading/grade/report.ts'
import { runIdForPlan } from '../grading/grade/run-id.ts'
import { UserError } from '../simulator/protocol/user-error.ts'
import type { Trace } from '../simulator/trace/trace.ts'
import type { CliContext } from './context.ts'
import { locateWorkspace } from './learner.ts'
import type { TaskSubmission } from './submission.ts'

/** A run as a grading left it, and which program it is of. */
export type SavedRun = Trace & { programHash: string }

/** Where runs of a program are kept: its own workspace, or the one that the person is in. */
export function findWorkspaceForRuns(
  { workspace }: TaskSubmission,
  { cwd }: Pick<CliContext, 'cwd'>,
): Workspace | undefined {
  return workspace ?? locateWorkspace(cwd)
}

/**
 * Keeps the runs that a report points at: whatever becomes of the program, they can be run again. Of the learner's own
 * program the report is kept, too.
 */
export function saveRuns(submission: TaskSubmission, graded: GradeResult, context: CliContext): void {
  const place = findWorkspaceForRuns(submission, context)
  if (place === undefined) return
  const { report, featuredRun, failures } = graded
  const { programHash } = report
  const shown = featuredRun && { id: runIdForPlan(report.task, featuredRun.plan), trace: featuredRun }
  const others = failures.filter(({ id }) => id !== shown?.id)
  try {
    for (const { id, trace } of shown === undefined ? others : [...others, shown])
      saveRun(place, nameOf(id, submission), { ...trace, programHash })
    if (submission.workspace !== undefined)
      saveRun(place, resultOf(report.task), { report, exhibit: shown?.id } satisfies SavedResult)
  } catch (error) {
    // The verdict counts without them.
    if (!(error instanceof UserError)) throw error
    context.notify(error.message)
  }
}

export function loadSavedRun(
  submission: TaskSubmission,
  id: string,
  context: CliContext,
): SavedRun | undefined {
  const place = findWorkspaceForRuns(submission, context)
  const saved = place && readRun(place, nameOf(id, submission))
  if (saved?.kind !== 'found') return undefined
  const run = saved.data as Partial<SavedRun> | null
  return run?.plan !== undefined && runIdForPlan(submission.task.number, run.plan) === id
    ? (run as SavedRun)
    : undefined
}

/** What the last grading of the learner's own program said, and the run that it showed, which is read when asked for. */
export function loadLastResult(
  task: string,
  workspace: Workspace,
): { report: Report; featuredRun: Trace | undefined } | undefined {
  const saved = readRun(workspace, resultOf(task))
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

/** The number of the task that was graded last, of these. */
export function findLastGradedTask(tasks: Task[], workspace: Workspace): string | undefined {
  const graded = tasks.flatMap(({ number }) => {
    const file = statSync(statePath(workspace, 'runs', `${resultOf(number)}.json`), { throwIfNoEntry: false })
    return file === undefined ? [] : [{ number, at: file.mtimeMs }]
  })
  return graded.sort((one, two) => two.at - one.at)[0]?.number
}

/** The run that the last grading of the learner's own programs showed, if it showed one. */
export function loadLastRun(tasks: Task[], workspace: Workspace): Trace | undefined {
  const task = findLastGradedTask(tasks, workspace)
  return task === undefined ? undefined : loadLastResult(task, workspace)?.featuredRun
}

/** `exhibit` is the run's id. */
type SavedResult = { report: Report; exhibit: string | undefined }

const resultOf = (task: string) => `${task}-last`

/** Programs that are not the learner's own have their runs beside his, under names that say which file they are of. */
function nameOf(id: string, { workspace, file }: TaskSubmission): string {
  return workspace === undefined ? `${id}.${createHash('sha256').update(file).digest('hex').slice(0, 8)}` : id
}
