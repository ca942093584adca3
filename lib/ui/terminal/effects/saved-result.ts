import { getReport, isProblemRun } from '../state/run.ts'
import type { TuiServices } from './services.ts'
import type { AppStore } from './store.ts'

/** Shows the open task's saved result, which may come from another terminal. Returns whether it's new. */
export function loadSavedResult(services: TuiServices, { dispatch, getState }: AppStore): boolean {
  const { task, run } = getState()
  if (task === undefined || run?.outcome.kind === 'running' || isProblemRun(run)) return false
  const result = services.lastResult(task.task)
  // Reports include their exact duration, so equal reports come from the same grading.
  if (!result || JSON.stringify(result.report) === JSON.stringify(getReport(run))) return false
  dispatch({ kind: 'result', result, at: services.clock.now() })
  return true
}
