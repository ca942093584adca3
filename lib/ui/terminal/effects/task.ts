import { createViewer } from '../../models/viewer/viewer-state.ts'
import type { ProblemState } from '../state/task.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, formatError } from './store.ts'

/** Runs the open task's problem in the background. */
export async function loadProblem(services: TuiServices, { dispatch, getState }: AppStore): Promise<void> {
  const task = getState().task?.task
  if (task === undefined) return
  const problem = await services
    .runProblem(task)
    .then((run): ProblemState => ({ kind: 'loaded', run, viewer: createViewer(run.trace, run.failure) }))
    .catch((error): ProblemState => ({ kind: 'error', message: formatError(error) }))
  // The learner may have opened another task in the meantime.
  if (getState().task?.task === task) dispatch({ kind: 'problem-loaded', problem })
}

/** Updates the offer to start the open task from the learner's code for an earlier one. */
export function refreshStartingPoint(services: TuiServices, { dispatch, getState }: AppStore): void {
  const { task } = getState()
  if (task) dispatch({ kind: 'starting-point', from: services.findStartingPoint(task.task) })
}

export function acceptStartingPoint(services: TuiServices, store: AppStore): void {
  // The learner may have edited the file in another window since the offer appeared.
  refreshStartingPoint(services, store)
  const { task, startingPoint } = store.getState().task ?? {}
  if (!task || !startingPoint) {
    store.notify('Your files have changed, so nothing was copied.')
    return
  }
  services.startFrom(task, startingPoint)
  refreshStartingPoint(services, store)
  store.notify(`Copied your code from ${startingPoint.number}. Press e to edit it.`)
}
