import { type Language, languageNames } from '../../../common/language.ts'
import { allTasks } from '../../../course/track/load.ts'
import type { Task } from '../../../course/track/task.ts'
import type { TrackEntry } from '../../../render/print/track-text.ts'
import { createViewer } from '../../../render/viewer/viewer-state.ts'
import type { TuiServices } from '../../kit/store/services.ts'
import { type AppStore, createEffect, formatError } from '../../kit/store/store.ts'
import { getReport } from '../run/state.ts'
import { trackSlot } from '../track/state.ts'
import { loadSavedResult } from './saved-result.ts'
import { getOpenTask, type ProblemState, taskSlot } from './state.ts'

export function openTask({ task }: { task: Task }, store: AppStore): void {
  const progress = store.services.getProgress(task)
  const isStarted = store.services.isStarted(task)
  const file = store.services.getFile(task)
  const last = taskSlot.find(store.getState()) ?? taskSlot.findClosed(store.getState())
  // A saved result has only one of its runs, so reopening the same task keeps the grading itself.
  const kept =
    last?.task.number === task.number && last.file === file && getReport(last.run) ? last : undefined
  store.dispatch(
    trackSlot.reveal(),
    trackSlot.send({ kind: 'track-task-opened', number: task.number }),
    taskSlot.push({
      task,
      file,
      text: store.services.readTask(task),
      hints: store.services.readHints(task),
      progress,
      page: progress.status === 'new' && !isStarted ? 'Problem' : 'Goal',
      watchId: Symbol(),
      run: kept?.run,
      hasShownResult: kept?.hasShownResult ?? false,
      isOutdated: kept?.isOutdated ?? false,
    }),
  )
  refreshProgress(store)
  loadSavedResult(store)
  const { run, regrading } = getOpenTask(store.getState())
  if (!run && !regrading && isStarted) store.dispatch(taskSlot.set({ regrading: 'due' }))
}

/** Opens the task again if another of its programs has become the current one, and returns whether it did. */
export function followProgram(store: AppStore): boolean {
  const open = taskSlot.find(store.getState())
  if (open === undefined || open.file === store.services.getFile(open.task)) return false
  openTask(open, store)
  store.dispatch(taskSlot.set({ page: open.page }))
  return true
}

export function switchLanguage(task: Task, language: Language, store: AppStore): void {
  store.services.chooseLanguage(task, language)
  followProgram(store)
  store.notify(
    `Switched to ${languageNames[language]}, here and in new tasks. Your other files are unchanged.`,
  )
}

export function loadEntries(services: TuiServices): TrackEntry[] {
  return allTasks(services.track).map((task) => ({ task, ...services.getProgress(task) }))
}

export function refreshProgress({ services, tryOrNotify, dispatch, getState }: AppStore): void {
  const task = taskSlot.find(getState())?.task
  tryOrNotify(() => {
    dispatch(trackSlot.set({ entries: loadEntries(services) }))
    if (task === undefined) return
    dispatch(taskSlot.set({ progress: services.getProgress(task) }))
    dispatch(
      taskSlot.set({
        startingPoint: services.findStartingPoint(task),
        hasOutdatedStub: services.hasOutdatedStub(task),
      }),
    )
  })
}

/** Runs the open task's problem in the background. */
export function createProblemLoader({ services, dispatch, getState }: AppStore) {
  return createEffect(
    () => taskSlot.find(getState())?.task,
    async (task, signal) => {
      const problem = await services
        .runProblem(task)
        .then((run): ProblemState => ({ kind: 'loaded', run, viewer: createViewer(run.trace, run.failure) }))
        .catch((error): ProblemState => ({ kind: 'error', message: formatError(error) }))
      if (!signal.aborted) dispatch(taskSlot.set({ problem }))
    },
  )
}

export async function acceptStartingPoint(task: Task, store: AppStore): Promise<void> {
  // Copying takes a moment, in which the learner could accept again.
  store.dispatch(taskSlot.set({ startingPoint: undefined }))
  const notice = await copyStartingPoint(task, store).catch(formatError)
  refreshProgress(store)
  store.notify(notice)
}

/** Returns a notice that says what happened. */
async function copyStartingPoint(task: Task, { services, dispatch, getState }: AppStore): Promise<string> {
  // The learner may have edited the file in another window since the offer appeared.
  const from = services.findStartingPoint(task)
  if (from === undefined) return 'Your files have changed, so nothing was copied.'
  const kind = await services.startFrom(task, from)
  // The copy isn't a save of the learner's, so it's graded as if the task had just been opened.
  if (taskSlot.find(getState())?.task.number === task.number)
    dispatch(taskSlot.set({ watchId: Symbol(), regrading: 'due', hasShownResult: false }))
  switch (kind) {
    case 'copied':
      return `Copied your code from ${from.number}. Press e to edit it.`
    case 'merged':
      return `Copied your code from ${from.number}, and added parts of the stub. Press e to edit it.`
    case 'commented':
      return `Couldn't merge your code from ${from.number}, so it's in a comment below the stub.`
  }
}
