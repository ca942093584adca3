import { isDeepStrictEqual } from 'node:util'
import type { PredictionAnswer } from '../../../course/track/find-answer.ts'
import type { PredictionRun } from '../../../course/track/prediction.ts'
import type { Task } from '../../../course/track/task.ts'
import type { TaskSections } from '../../../course/track/task-sections.ts'
import type { Hint } from '../../../course/track/task-text.ts'
import type { LoadedProblem } from '../../../render/print/task-overview.ts'
import { cycle } from '../../../render/viewer/viewer-actions.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import type { RaceCheckState } from '../../kit/store/race-check.ts'
import type { TaskProgressSummary } from '../../kit/store/services.ts'
import { createSlot } from '../../kit/store/slot.ts'
import { type AppState, getScreen } from '../../kit/store/state.ts'
import { getReport, type RunState } from '../run/state.ts'

export const taskPages = ['Problem', 'Idea', 'Goal', 'Details'] as const
export type TaskPage = (typeof taskPages)[number]

export type TaskState = {
  task: Task
  file: string
  text: TaskSections
  page: TaskPage
  /** Undefined while it's running. */
  problem?: ProblemState
  hints: Hint[]
  progress: TaskProgressSummary
  /** The current or most recent grading. */
  run: RunState | undefined
  /** Until the result screen has been open, the learner knows of no failing run that a save could fix. */
  hasShownResult?: boolean
  /** The program has changed since `run` started. */
  isOutdated: boolean
  /**
   * How far the automatic grading of the changed program has got. An `unseen` one has finished, but the learner has seen
   * neither its result nor its build error. It may still be in the background, or may already be `run`.
   */
  regrading?: 'due' | 'running' | 'unseen' | undefined
  /** Why the last save couldn't be graded, unless `run` is that grading. */
  buildError?: { message: string; line?: number | undefined } | undefined
  /** The last check for data races since the task was opened. It's no part of the learner's progress. */
  raceCheck?: RaceCheckState | undefined
  /** The learner came back from the result to read the task, so only a save that passes opens the result again. */
  staysOnPage?: boolean
  /** A new value cancels any grading, and makes the watcher forget the changes so far. */
  watchId: symbol
  /** An earlier task whose code can replace this task's untouched stub. */
  startingPoint?: Task | undefined
  hasOutdatedStub?: boolean
}

export type ProblemState =
  { kind: 'loaded'; run: LoadedProblem; viewer: RunViewerState } | { kind: 'error'; message: string }

export const taskSlot = createSlot<TaskState>('task')

/** Goes with a `run` of the program as it is now. */
export const upToDate = { isOutdated: false, regrading: undefined, buildError: undefined }

/** For the screens that only a task can open, such as its result and its hints. */
export function getOpenTask(state: AppState): TaskState {
  const task = taskSlot.find(state)
  if (task === undefined) throw new Error(`The ${getScreen(state).kind} screen is open without a task.`)
  return task
}

/** The answer to the open task's prediction, if the learner came from its Idea, and `run` is the one that it asks about. */
export function getOpenAnswer(state: AppState, run: PredictionRun): PredictionAnswer | undefined {
  const open = taskSlot.find(state)
  const prediction = open?.text.prediction
  if (open?.page !== 'Idea' || !prediction || !isDeepStrictEqual(prediction.run, run)) return undefined
  return { task: open.task.number, text: prediction.answer }
}

export function getAdjacentPage(page: TaskPage, by: 1 | -1): TaskPage {
  return cycle(taskPages, page, by) ?? 'Goal'
}

/** Whether the result is the next step. A stub's result only sends the learner back to the task. */
export function leadsToResult({ page, run }: TaskState): boolean {
  return page === 'Goal' && run !== undefined && !getReport(run)?.isStub
}
