import type { SavedResult } from '../../../submission/load-runs.ts'
import { type AppStore, formatError } from '../../kit/store/store.ts'
import { restoreRun } from '../run/reduce.ts'
import { getReport } from '../run/state.ts'
import { taskSlot, upToDate } from './state.ts'

const getGrading = ({ getState }: AppStore) => taskSlot.find(getState())?.run

/** Shows the open task's saved result, which may come from another terminal. Returns whether it's new. */
export function loadSavedResult(store: AppStore): boolean {
  const task = taskSlot.find(store.getState())
  if (task === undefined || task.run?.outcome.kind === 'running' || task.regrading === 'running') return false
  const result = store.services.lastResult(task.task)
  if (result === undefined) {
    const report = getReport(task.run)
    if (report) void regradeIfChanged(store, { report })
    return false
  }
  // Reports include their exact duration, so equal reports come from the same grading.
  const isNew = JSON.stringify(result.report) !== JSON.stringify(getReport(task.run))
  if (isNew) store.dispatch(taskSlot.set({ run: restoreRun({ report: result.report }) }))
  void regradeIfChanged(store, result)
  if (result.run && !getGrading(store)?.viewer) void showSavedRun(store, result)
  return isNew
}

/** The program may have been edited while no session was watching it. */
async function regradeIfChanged(store: AppStore, result: SavedResult): Promise<void> {
  const report = getReport(getGrading(store))
  const isCurrent = await store.services.isCurrent(result).catch(() => false)
  const task = taskSlot.find(store.getState())
  if (getReport(task?.run) !== report || task?.regrading === 'running') return
  store.dispatch(taskSlot.set(isCurrent ? upToDate : { isOutdated: true, regrading: 'due' }))
}

/** Adds the run to the saved report on display. */
async function showSavedRun(store: AppStore, result: SavedResult): Promise<void> {
  const report = getReport(getGrading(store))
  let notice = "The graded run can't be reproduced. Grade again to see it."
  const featuredRun = await store.services.reproduceRun(result).catch((error) => {
    notice = formatError(error)
  })
  // A program that has changed since is about to be graded again.
  if (!featuredRun && !(await store.services.isCurrent(result).catch(() => true))) return
  const run = getGrading(store)
  // The learner may have graded again or opened another task in the meantime.
  if (report === undefined || getReport(run) !== report || run?.viewer) return
  if (featuredRun) store.dispatch(taskSlot.set({ run: restoreRun({ report, featuredRun }) }))
  else store.notify(notice)
}
