import { ignoreUserError } from '../../common/user-error.ts'
import { allTasks, type Track } from '../track/load.ts'
import type { Task } from '../track/task.ts'
import { findProgramFile, nameProgram, readEditTime } from './current-program.ts'
import { type JournalEntry, syncAndReadJournal } from './journal.ts'
import { loadLearner, summarizeProgress } from './learner.ts'
import { getTaskProgress } from './progress.ts'
import type { Workspace } from './workspace.ts'

/** The task that the learner last edited, graded or took a hint for. Before any of those, it's the first task. */
export function findCurrentTask(track: Track, workspace: Workspace | undefined): Task {
  const task = (workspace && findLastActiveTask(track, workspace)) ?? track.tasks[0]
  if (task === undefined) throw new Error('The track has no tasks.')
  return task
}

/** The current task or, once that has passed, the next one that hasn't. */
export function findUnfinishedTask(track: Track, workspace: Workspace | undefined): Task {
  const current = findCurrentTask(track, workspace)
  const learner = workspace && loadLearner(workspace)
  if (summarizeProgress(learner, current).setback) return current
  const later = track.tasks.slice(track.tasks.indexOf(current) + 1)
  const candidates = [current, ...later, ...track.tasks]
  return candidates.find((task) => getTaskProgress(learner?.progress, task).status !== 'passed') ?? current
}

function findLastActiveTask(track: Track, workspace: Workspace): Task | undefined {
  const entries = syncAndReadJournal(workspace)
  const activity = allTasks(track).flatMap((task) => {
    const file = findProgramFile(workspace, task)
    // One unreadable file must not block the other tasks.
    const editedAt = ignoreUserError(() => readEditTime(file, task))
    const stub = editedAt === undefined ? { name: nameProgram(workspace, task, file) } : undefined
    const recordedAt = Date.parse(entries.findLast((entry) => isWorkOn(task, entry, stub))?.at ?? '') || 0
    const at = Math.max(recordedAt, editedAt ?? 0)
    return at > 0 ? [{ task, at, recordedAt }] : []
  })
  // One file can be the program of several tasks.
  return activity.sort((a, b) => a.at - b.at || a.recordedAt - b.recordedAt).at(-1)?.task
}

/** A program's failures don't count while it's a `stub`, as it is after a reset. */
function isWorkOn(task: Task, entry: JournalEntry, stub: { name: string | undefined } | undefined): boolean {
  if (entry.kind === 'hint' || entry.kind === 'program') return entry.task === task.number
  if (entry.kind !== 'attempt' || entry.task !== task.number) return false
  return entry.verdict === 'passed' || stub === undefined || entry.program !== stub.name
}
