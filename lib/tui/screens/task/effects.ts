import type { Task } from '../../../course/track/task.ts'
import { createViewer } from '../../../render/viewer/viewer-state.ts'
import type { TuiServices } from '../../kit/store/services.ts'
import { findScreen, getScreen } from '../../kit/store/state.ts'
import { type AppStore, createEffect, formatError } from '../../kit/store/store.ts'
import type { ProblemState, TaskState } from './state.ts'

export function openTask(task: Task, services: TuiServices, { dispatch }: AppStore): void {
  const progress = services.getProgress(task)
  dispatch({
    kind: 'task-opened',
    task: {
      task,
      file: services.getFile(task),
      text: services.readTask(task),
      hints: services.readHints(task),
      progress,
      page: progress.attempts === 0 ? 'Problem' : 'Goal',
      watching: false,
    },
  })
}

/** Runs the open task's problem in the background. */
export function createProblemLoader(services: TuiServices, { dispatch, getState }: AppStore) {
  return createEffect(
    () => findScreen(getState(), 'task')?.task,
    async (task, signal) => {
      const problem = await services
        .runProblem(task)
        .then((run): ProblemState => ({ kind: 'loaded', run, viewer: createViewer(run.trace, run.failure) }))
        .catch((error): ProblemState => ({ kind: 'error', message: formatError(error) }))
      if (!signal.aborted) dispatch({ kind: 'task-changed', changes: { problem } })
    },
  )
}

export function acceptStartingPoint(task: Task, services: TuiServices, { dispatch, notify }: AppStore): void {
  // The learner may have edited the file in another window since the offer appeared.
  const from = services.findStartingPoint(task)
  if (from) services.startFrom(task, from)
  dispatch({ kind: 'task-changed', changes: { startingPoint: services.findStartingPoint(task) } })
  notify(
    from
      ? `Copied your code from ${from.number}. Press e to edit it.`
      : 'Your files have changed, so nothing was copied.',
  )
}

/** The hint appears before it's recorded, so a full disk doesn't withhold it. */
export async function showHint(
  { task: { task, progress }, level, reveals }: { task: TaskState; level: number; reveals: boolean },
  services: TuiServices,
  { dispatch, notify, getState }: AppStore,
): Promise<void> {
  dispatch({
    kind: getScreen(getState()).kind === 'hints' ? 'replace' : 'push',
    screen: { kind: 'hints', level },
  })
  if (!reveals || progress.hints.includes(level)) return
  dispatch({
    kind: 'task-changed',
    changes: { progress: { ...progress, hints: [...progress.hints, level] } },
  })
  try {
    await services.recordHint(task, level)
  } catch (error) {
    notify(formatError(error))
  }
}
