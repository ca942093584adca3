// Saves of tasks that aren't open. A shared helper or a Git checkout can change many at once, so they take turns.
import type { Task } from '../../../course/track/task.ts'
import { describeVerdict } from '../../../render/wording/verdict-wording.ts'
import { type AppStore, createEffect, stopOnAbort } from '../../kit/store/store.ts'
import { refreshProgress } from '../task/effects.ts'
import { taskSlot } from '../task/state.ts'
import { getSelectedEntry, trackSlot } from '../track/state.ts'
import type { TuiGrading } from './effects.ts'

export function queueSave(task: Task, store: AppStore): void {
  const { dispatch, getState } = store
  const track = trackSlot.find(getState())
  const isBrowsing = trackSlot.isOnTop(getState()) && track?.query.text === '' && !track.searching
  if (isBrowsing && track.saves.length === 0) dispatch(trackSlot.set({ selected: task.number }))
  dispatch(trackSlot.send({ kind: 'track-save-queued', task }))
  announce(task, 'Queued for grading.', store)
}

/** Doesn't say that the learner saved the file, because Git or a moved workspace can also trigger the watcher. */
function announce(task: Task, news: string, { getState, notify }: AppStore): void {
  const track = trackSlot.find(getState())
  const isPreviewed = track && trackSlot.isOnTop(getState()) && getSelectedEntry(track)?.task === task
  notify(isPreviewed ? '' : `Task ${task.number}: ${news}`)
}

export function createQueueGrader(store: AppStore, grading: TuiGrading) {
  const { dispatch, getState } = store

  /** The learner is waiting for the open task, so its grading interrupts the queue. */
  function findNextSave() {
    const open = taskSlot.find(getState())
    if (open?.regrading === 'running' || open?.run?.outcome.kind === 'running') return undefined
    return trackSlot.find(getState())?.saves.find(({ task }) => task.number !== open?.task.number)
  }

  return createEffect(findNextSave, ({ task }, signal) => {
    const cancel = grading.startQueued(task, (outcome) => {
      refreshProgress(store)
      dispatch(trackSlot.send({ kind: 'track-save-dequeued', task }))
      if (outcome.kind === 'graded') announce(task, describeVerdict(outcome.report), store)
      if (outcome.kind === 'error') announce(task, outcome.message, store)
    })
    stopOnAbort(signal, cancel)
  })
}
