// A save starts a grading at once, in the background. This file decides when that grading replaces the result on display.
import { sanitize } from '../../../render/format/text.ts'
import { type AppStore, createEffect, type StoreEffect, stopOnAbort } from '../../kit/store/store.ts'
import { watchSaves } from '../../kit/store/watch-saves.ts'
import { hasPassed } from '../run/keys.ts'
import { getReport, type RunState } from '../run/state.ts'
import { openTask } from '../task/effects.ts'
import { getOpenTask, type TaskState, taskSlot, upToDate } from '../task/state.ts'
import { getSelectedEntry, trackSlot } from '../track/state.ts'
import type { TuiGrading } from './effects.ts'
import { resultSlot } from './state.ts'

/** What came before the background grading: the task was opened, one save, a series of saves, or a pause after either. */
type Activity = 'opened' | 'saved' | 'typing' | 'paused'

export function createSaveEffects(store: AppStore, grading: TuiGrading): StoreEffect[] {
  const { services, dispatch, getState } = store
  let activity: Activity = 'opened'
  let isOpenedBySave = false

  function gradeSave(isTyping: boolean): void {
    activity = isTyping ? 'typing' : 'saved'
    // As after a key, an earlier notice such as "No result yet" may stop being true.
    if (taskSlot.isOnTop(getState()) || resultSlot.isOnTop(getState())) store.notify('')
    grading.startInBackground(getOpenTask(getState()).task, 'save', sync)
  }

  function sync(): void {
    const task = taskSlot.find(getState())
    const next = grading.backgroundRun
    if (task?.regrading === 'due') {
      activity = 'opened'
      grading.startInBackground(task.task, 'opening', sync)
    } else if (task && next) present(task, next)
    else if (task?.regrading === 'unseen' && resultSlot.isOnTop(getState()))
      dispatch(taskSlot.set({ regrading: undefined }))
  }

  function present(task: TaskState, next: RunState): void {
    if (activity === 'typing') return
    const isOnResult = resultSlot.isOnTop(getState())
    const isOnTask = taskSlot.isOnTop(getState())
    const opensResult = isOnTask && activity !== 'opened' && (!task.staysOnPage || hasPassed(next))
    const showsResult = isOnResult || opensResult
    // A quick result takes one frame. A slow one shows its progress, unless that would only hide the last result.
    if (next.outcome.kind === 'running' && !(showsResult && activity === 'paused' && hasNews(next, task)))
      return
    const buildError = findBuildError(next)
    if (!isOnResult && !isOnTask) {
      if (task.regrading !== 'unseen') dispatch(taskSlot.set({ regrading: 'unseen', buildError }))
      return
    }
    grading.leaveBackground()
    if (buildError && isWorthKeeping(task.run)) dispatch(taskSlot.set({ regrading: undefined, buildError }))
    else
      dispatch(
        taskSlot.set({ ...upToDate, run: next, regrading: showsResult ? undefined : 'unseen' }),
        ...(opensResult ? [resultSlot.push({})] : []),
      )
    store.events.emit('input')
  }

  const taskWatcher = createEffect(
    () => taskSlot.find(getState())?.watchId,
    (_, signal) => {
      stopOnAbort(signal, grading.cancel)
      const reportSave = watchSaves(store, getOpenTask(getState()).file, signal, {
        onSave: gradeSave,
        onPause() {
          activity = 'paused'
          sync()
        },
      })
      if (isOpenedBySave) reportSave()
    },
  )

  /** A new user may start editing without opening the task. */
  const selectionWatcher = createEffect(
    () => {
      const track = trackSlot.find(getState())
      return track && trackSlot.isOnTop(getState()) && !track.searching && getSelectedEntry(track)?.task
    },
    (task, signal) => {
      function onSave(): void {
        isOpenedBySave = true
        store.attempt(() => openTask({ task }, store))
        isOpenedBySave = false
      }
      watchSaves(store, services.getFile(task), signal, { onSave, onPause() {} })
    },
  )

  return [taskWatcher, selectionWatcher, { sync }]
}

function hasNews(next: RunState, { run }: TaskState): boolean {
  return Boolean(next.rerun || next.viewer?.focus) || (next.plannedRuns > 0 && !isWorthKeeping(run))
}

/** A half-typed program mustn't take away the failure that the learner is fixing. */
function isWorthKeeping(run: RunState | undefined): boolean {
  const report = getReport(run)
  return report !== undefined && !report.isStub && report.verdict !== 'build-error'
}

/** A file that is missing counts too. */
function findBuildError({ outcome }: RunState): TaskState['buildError'] {
  if (outcome.kind === 'error') return { message: outcome.message }
  if (outcome.kind !== 'graded' || outcome.report.verdict !== 'build-error') return undefined
  return { message: sanitize(outcome.report.fatalError ?? ''), line: outcome.report.line }
}
