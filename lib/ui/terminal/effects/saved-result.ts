import type { SavedResult } from '../../../grading/submission/load-runs.ts'
import { getReport, isProblemRun } from '../state/run.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, formatError } from './store.ts'

/** Shows the open task's saved result, which may come from another terminal. Returns whether it's new. */
export function loadSavedResult(services: TuiServices, store: AppStore): boolean {
  const { task, run } = store.getState()
  if (task === undefined || run?.outcome.kind === 'running' || isProblemRun(run)) return false
  const result = services.lastResult(task.task)
  if (result === undefined) return false
  // Reports include their exact duration, so equal reports come from the same grading.
  const isNew = JSON.stringify(result.report) !== JSON.stringify(getReport(run))
  if (isNew) store.dispatch({ kind: 'result', result: { report: result.report }, at: services.clock.now() })
  if (result.run && !store.getState().run?.viewer) void showSavedRun(services, store, result)
  return isNew
}

/** Adds the run to the saved report on display. */
async function showSavedRun(
  services: TuiServices,
  { dispatch, notify, getState }: AppStore,
  result: SavedResult,
): Promise<void> {
  const report = getReport(getState().run)
  let notice = "The graded run can't be reproduced. Grade again to see it."
  const featuredRun = await services.reproduceRun(result).catch((error) => {
    notice = formatError(error)
  })
  const { run } = getState()
  // The learner may have graded again or opened another task in the meantime.
  if (report === undefined || getReport(run) !== report || run?.viewer) return
  if (featuredRun) dispatch({ kind: 'event', event: { kind: 'done', report, featuredRun }, autoplay: false })
  else notify(notice)
}
