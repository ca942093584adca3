import { createHash } from 'node:crypto'
import { statSync } from 'node:fs'
import type { Graded } from '../grade/grade.ts'
import type { Report } from '../grade/report.ts'
import { idOfRun } from '../grade/run-id.ts'
import { UserError } from '../protocol/user-error.ts'
import type { Trace } from '../trace/trace.ts'
import type { Task } from '../track/task.ts'
import { type ReadRun, readRun, saveRun } from '../workspace/runs.ts'
import { kept, type Workspace } from '../workspace/workspace.ts'
import type { Context } from './context.ts'
import { workspaceOf } from './learner.ts'
import type { Submission } from './submission.ts'

/** A run as a grading left it, and which program it is of. */
export type KeptRun = Trace & { programHash: string }

/** Where runs of a program are kept: its own workspace, or the one that the person is in. */
export function placeOfRuns({ workspace }: Submission, { cwd }: Pick<Context, 'cwd'>): Workspace | undefined {
  return workspace ?? workspaceOf(cwd)
}

/**
 * Keeps the runs that a report points at: whatever becomes of the program, they can be run again. Of the learner's own
 * program the report is kept, too.
 */
export function keepRuns(submission: Submission, graded: Graded, context: Context): void {
  const place = placeOfRuns(submission, context)
  if (place === undefined) return
  const { report, exhibit, failures } = graded
  const { programHash } = report
  const shown = exhibit && { id: idOfRun(report.task, exhibit.plan), trace: exhibit }
  const others = failures.filter(({ id }) => id !== shown?.id)
  try {
    for (const { id, trace } of shown === undefined ? others : [...others, shown])
      saveRun(place, nameOf(id, submission), { ...trace, programHash })
    if (submission.workspace !== undefined)
      saveRun(place, resultOf(report.task), { report, exhibit: shown?.id } satisfies KeptResult)
  } catch (error) {
    // The verdict counts without them.
    if (!(error instanceof UserError)) throw error
    context.say(error.message)
  }
}

export function keptRun(submission: Submission, id: string, context: Context): KeptRun | undefined {
  const place = placeOfRuns(submission, context)
  const saved = place && readRun(place, nameOf(id, submission))
  if (saved?.kind !== 'found') return undefined
  const run = saved.data as Partial<KeptRun> | null
  return run?.plan !== undefined && idOfRun(submission.task.number, run.plan) === id
    ? (run as KeptRun)
    : undefined
}

/** What the last grading of the learner's own program said, and the run that it showed, which is read when asked for. */
export function keptResult(
  task: string,
  workspace: Workspace,
): { report: Report; exhibit: Trace | undefined } | undefined {
  const saved = readRun(workspace, resultOf(task))
  if (saved.kind !== 'found') return undefined
  const { report, exhibit: id } = saved.data as KeptResult
  let run: ReadRun | undefined
  return {
    report,
    get exhibit() {
      run ??= id === undefined ? undefined : readRun(workspace, id)
      return run?.kind === 'found' ? (run.data as KeptRun) : undefined
    },
  }
}

/** The number of the task that was graded last, of these. */
export function lastGraded(tasks: Task[], workspace: Workspace): string | undefined {
  const graded = tasks.flatMap(({ number }) => {
    const file = statSync(kept(workspace, 'runs', `${resultOf(number)}.json`), { throwIfNoEntry: false })
    return file === undefined ? [] : [{ number, at: file.mtimeMs }]
  })
  return graded.sort((one, two) => two.at - one.at)[0]?.number
}

/** The run that the last grading of the learner's own programs showed, if it showed one. */
export function lastRun(tasks: Task[], workspace: Workspace): Trace | undefined {
  const task = lastGraded(tasks, workspace)
  return task === undefined ? undefined : keptResult(task, workspace)?.exhibit
}

/** `exhibit` is the run's id. */
type KeptResult = { report: Report; exhibit: string | undefined }

const resultOf = (task: string) => `${task}-last`

/** Programs that are not the learner's own have their runs beside his, under names that say which file they are of. */
function nameOf(id: string, { workspace, file }: Submission): string {
  return workspace === undefined ? `${id}.${createHash('sha256').update(file).digest('hex').slice(0, 8)}` : id
}
