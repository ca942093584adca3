import { statSync } from 'node:fs'
import { ignoreUserError } from '../../common/user-error.ts'
import { allTasks, type Track } from '../track/load.ts'
import type { Task } from '../track/task.ts'
import { isTaskStarted } from './is-task-started.ts'
import { type JournalEntry, syncAndReadJournal } from './journal.ts'
import { loadLearner, summarizeProgress } from './learner.ts'
import { getTaskProgress } from './progress.ts'
import { taskFilePath, type Workspace } from './workspace.ts'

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
    // One unreadable file must not block the other tasks.
    const editTime = ignoreUserError(() => readEditTime(workspace, task))
    const isStub = editTime === undefined
    const last = entries.findLast((entry) => isWorkOn(task, entry, isStub))
    const times = [last && Date.parse(last.at), editTime]
    return times.flatMap((at) => (at ? { task, at } : []))
  })
  return activity.sort((a, b) => a.at - b.at).at(-1)?.task
}

/** A task's failures don't count while its file is a stub, as it is after a reset. */
function isWorkOn(task: Task, entry: JournalEntry, isStub: boolean): boolean {
  if (entry.kind === 'hint') return entry.task === task.number
  if (entry.kind !== 'attempt' || entry.task !== task.number) return false
  const hasFileFailed = entry.verdict !== 'passed' && entry.program === undefined
  return !(isStub && hasFileFailed)
}

function readEditTime(workspace: Workspace, task: Task): number | undefined {
  return isTaskStarted(workspace, task) ? statSync(taskFilePath(workspace, task)).mtimeMs : undefined
}
