import { createViewer } from '../../viewer/state.ts'
import type { ProblemState } from '../state/task.ts'
import { formatError } from './format-error.ts'
import type { TuiServices } from './services.ts'
import type { AppStore } from './store.ts'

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
