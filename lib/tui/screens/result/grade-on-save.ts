// A save starts a grading at once, in the background. This file decides when that grading replaces the result on display.
import { getLanguage, languageNames } from '../../../common/language.ts'
import { allTasks } from '../../../course/track/load.ts'
import type { Task } from '../../../course/track/task.ts'
import { formatPath } from '../../../render/format/text.ts'
import { formatGradeFileCommand } from '../../../render/wording/commands.ts'
import type { OtherProgram } from '../../kit/store/services.ts'
import type { AppState } from '../../kit/store/state.ts'
import { type AppStore, createEffect, type StoreEffect, stopOnAbort } from '../../kit/store/store.ts'
import { watchSaves } from '../../kit/store/watch-saves.ts'
import { hasPassed } from '../run/keys.ts'
import { getReport, type RunState } from '../run/state.ts'
import { followProgram } from '../task/effects.ts'
import { getOpenTask, type TaskState, taskSlot, upToDate } from '../task/state.ts'
import { hasQueuedSave, trackSlot } from '../track/state.ts'
import type { TuiGrading } from './effects.ts'
import { createQueueGrader, queueSave } from './save-queue.ts'
import { findBuildError, resultSlot } from './state.ts'

/** What came before the background grading: the task was opened, one save, a series of saves, or a pause after either. */
type Activity = 'opened' | 'saved' | 'typing' | 'paused'

/** Where the learner is when a background grading has something to show. */
type Attention =
  /** On the result screen, which changes in place. */
  | 'on-result'
  /** On the task's pages after a save, so the result screen opens. */
  | 'awaiting-result'
  /** On the task's pages to read them. The result is replaced, but doesn't open. */
  | 'reading-task'
  /** On another screen, which may depend on the old result. The new one waits until the learner comes back. */
  | 'elsewhere'

export function createSaveEffects(store: AppStore, grading: TuiGrading): StoreEffect[] {
  const { services, dispatch, getState } = store
  let activity: Activity = 'opened'
  /** Whether a screen such as the prediction's run covered the Idea at the last save. Enter then promises the Goal. */
  let wasPredicting = false
  const unwatchByTask = new Map<string, () => void>()

  function gradeSave(isTyping: boolean): void {
    // Following another program replaces the watcher, which won't report a pause.
    if (followProgram(store)) activity = 'paused'
    else activity = isTyping ? 'typing' : 'saved'
    wasPredicting = getOpenTask(getState()).page === 'Idea' && !taskSlot.isOnTop(getState())
    // As after a key, an earlier notice such as "The file is unchanged" may stop being true.
    if (taskSlot.isOnTop(getState()) || resultSlot.isOnTop(getState())) store.notify('')
    grading.startInBackground(getOpenTask(getState()).task, 'save', sync)
  }

  /** Grades a change from before the task was opened. The learner isn't waiting for it, so its result doesn't open. */
  function gradeOnOpening(task: Task, trigger: 'opening' | 'save'): void {
    activity = 'opened'
    grading.startInBackground(task, trigger, sync)
  }

  /** Starts a grading that is due, or presents one that has started. Runs after every change to it or to the store. */
  function sync(): void {
    const task = taskSlot.find(getState())
    const next = grading.backgroundRun
    if (task === undefined) return
    if (task.regrading === 'due') gradeOnOpening(task.task, 'opening')
    else if (next) present(task, next)
    // A result that was replaced behind the task's pages is no longer news once its screen opens.
    else if (task.regrading === 'unseen' && resultSlot.isOnTop(getState()))
      dispatch(taskSlot.set({ regrading: undefined }))
  }

  /**
   * Replaces the task's result with the background grading, unless that would interrupt the learner, or trade a useful
   * result for a build error. Each dispatch calls `sync` again at once, so it must leave that call nothing to do.
   */
  function present(task: TaskState, next: RunState): void {
    const attention = findAttention(task, next)
    if (!isReady(task, next, attention)) return
    const buildError = findBuildError(next.outcome)
    if (attention === 'elsewhere') {
      if (task.regrading !== 'unseen') dispatch(taskSlot.set({ regrading: 'unseen', buildError }))
      return
    }
    grading.leaveBackground()
    if (buildError && isWorthKeeping(task.run)) dispatch(taskSlot.set({ regrading: undefined, buildError }))
    else dispatch(...replaceResult(next, attention))
    // Repaint at once, as after a key.
    store.events.emit('input')
  }

  function findAttention(task: TaskState, next: RunState): Attention {
    if (resultSlot.isOnTop(getState())) return 'on-result'
    if (!taskSlot.isOnTop(getState())) return 'elsewhere'
    if (activity === 'opened' || (task.staysOnPage && !hasPassed(next))) return 'reading-task'
    return wasPredicting && task.page === 'Goal' ? 'reading-task' : 'awaiting-result'
  }

  /** A quick grading appears in one frame. A slow one shows its progress after a pause, if the learner would see it. */
  function isReady(task: TaskState, next: RunState, attention: Attention): boolean {
    if (activity === 'typing') return false
    if (next.outcome.kind !== 'running') return true
    if (attention === 'reading-task' || attention === 'elsewhere') return false
    return activity === 'paused' && hasNews(next, task)
  }

  /** Replaces the task's watcher, and so forgets any change that it hasn't reported. */
  function watch(task: Task): void {
    unwatchByTask.get(task.number)?.()
    const isOpen = () => taskSlot.find(getState())?.task.number === task.number
    const unwatch = watchSaves(store, task, {
      isUrgent: isOpen,
      onSave: (isTyping) => (isOpen() ? gradeSave(isTyping) : queueSave(task, store)),
      onOtherSave: (other) => store.notify(describeOtherSave(task, other, getState())),
      onPause() {
        if (!isOpen()) return
        activity = 'paused'
        sync()
      },
    })
    unwatchByTask.set(task.number, unwatch)
  }

  /** A standalone run or playground has no task list, and may have no workspace. */
  const workspaceWatcher = createEffect(
    () => trackSlot.find(getState()) !== undefined,
    (_, signal) => {
      for (const task of allTasks(services.track)) watch(task)
      stopOnAbort(signal, () => {
        for (const unwatch of unwatchByTask.values()) unwatch()
      })
    },
  )

  /** A save's grading moves from the queue to its task when that opens, and back when it closes. */
  const handover = createEffect(
    () => taskSlot.find(getState())?.watchId,
    (_, signal) => {
      const { task } = getOpenTask(getState())
      const track = trackSlot.find(getState())
      stopOnAbort(signal, grading.leaveTask)
      watch(task)
      if (!track || !hasQueuedSave(track, task)) return
      gradeOnOpening(task, 'save')
      dispatch(trackSlot.send({ kind: 'track-save-dequeued', task }))
    },
  )

  const resultTracker = createEffect(
    () => resultSlot.isOnTop(getState()),
    () => dispatch(taskSlot.set({ hasShownResult: true })),
  )

  return [workspaceWatcher, handover, resultTracker, { sync }, createQueueGrader(store, grading)]
}

/** Says that a save wasn't graded, and how to switch to that program. */
function describeOtherSave(task: Task, { file, isLanguageSwitch }: OtherProgram, state: AppState): string {
  if (!isLanguageSwitch)
    return `Not graded. To switch: ${formatGradeFileCommand('grade', task.number, formatPath(file, state.baseFolder))}`
  const isOnTask =
    taskSlot.find(state)?.task.number === task.number &&
    (taskSlot.isOnTop(state) || resultSlot.isOnTop(state))
  const name = languageNames[getLanguage(file)]
  return isOnTask
    ? `Your ${name} file wasn't graded. Press L to switch to ${name}.`
    : `Task ${task.number}: Your ${name} file wasn't graded. To switch, press L in the task.`
}

/** The actions that make `run` the task's result. */
function replaceResult(run: RunState, attention: Exclude<Attention, 'elsewhere'>) {
  switch (attention) {
    case 'on-result':
      return [taskSlot.set({ ...upToDate, run })]
    case 'awaiting-result':
      return [taskSlot.set({ ...upToDate, run }), resultSlot.push({})]
    case 'reading-task':
      return [taskSlot.set({ ...upToDate, run, regrading: 'unseen' })]
  }
}

/** Whether an unfinished grading has more to show than the result that it would replace. */
function hasNews(next: RunState, { run }: TaskState): boolean {
  if (next.rerun || next.viewer?.focus) return true
  const hasStarted = next.plannedRuns > 0
  return hasStarted && !isWorthKeeping(run)
}

/** A half-typed program mustn't take away the failure that the learner is fixing. */
function isWorthKeeping(run: RunState | undefined): boolean {
  const report = getReport(run)
  return report !== undefined && !report.isStub && report.verdict !== 'build-error'
}
