import { runGossip } from '../../../demos/fanout/gossip-run.ts'
import type { SavedResult } from '../../../submission/load-runs.ts'
import { type AppStore, createEffect, formatError, stopOnAbort, tickWhile } from '../../kit/store/store.ts'
import { openGossip } from '../gossip/state.ts'
import { restoreRun } from '../run/reduce.ts'
import { runSlot } from '../run/slot.ts'
import { trackSlot } from '../track/state.ts'
import { getOwnFile, openTable, showsPrediction, showTableRun, tableSlot } from './state.ts'

/** Runs the example only while the table is on display, because the screens above it are about the last run. */
export function createTableLoader({ services, dispatch, getState, notify }: AppStore) {
  return createEffect(
    () => {
      const table = tableSlot.find(getState())
      return tableSlot.isOnTop(getState()) && table?.isDue && table.request
    },
    async (request, signal) => {
      try {
        const loaded = await services.runTable(request, signal)
        if (signal.aborted) return
        if ('nearestTask' in loaded) {
          const task = loaded.nearestTask
          dispatch(tableSlot.set(openTable({ ...request, task, file: services.getFile(task) })))
          notify(`This table belongs to task ${task.number}, because task ${request.task.number} has none.`)
        } else if ('plainGossip' in loaded)
          dispatch({ kind: 'pop' }, openGossip(runGossip(loaded.plainGossip, request.seed), getState()))
        else dispatch(tableSlot.update((table) => showTableRun(table, loaded)))
      } catch (error) {
        const result = { kind: 'error', message: formatError(error) } as const
        if (!signal.aborted) dispatch(tableSlot.set({ ...openTable(request), isDue: false, result }))
      }
    },
  )
}

/** A save plays the learner's program, even if our solution was on display. It doesn't interrupt a prediction. */
export function createTableWatcher({ services, dispatch, getState, tryOrNotify }: AppStore) {
  const replay = tableSlot.update(({ request }) => ({
    request: { ...request, isReference: false },
    isDue: true,
    failure: undefined,
  }))
  return createEffect(
    () => !showsPrediction(getState()) && tableSlot.find(getState())?.request.file,
    (file, signal) => {
      const unwatch = tryOrNotify(() => services.watch(file, () => dispatch(replay)))
      if (unwatch) stopOnAbort(signal, unwatch)
    },
  )
}

/** Looks for a failed grading after each run of the example, and after each grading, which renews the list's entries. */
export function createFailureFinder({ services, dispatch, getState }: AppStore) {
  const getTable = () => tableSlot.find(getState())
  async function findFailure(_: unknown, signal: AbortSignal): Promise<void> {
    const table = getTable()
    const file = table && getOwnFile(table)
    if (!file || table.isDue) return
    // The table stands without this note, and a grading reports a file that can't be read.
    const failure = await services.findCurrentFailure(table.request.task, file).catch(() => undefined)
    if (!signal.aborted && getTable()?.request === table.request) dispatch(tableSlot.set({ failure }))
  }
  return [
    createEffect(() => getTable()?.result, findFailure),
    createEffect(() => trackSlot.find(getState())?.entries, findFailure),
  ]
}

export const createTableTicker = tickWhile(
  (state) => tableSlot.isOnTop(state) && tableSlot.find(state)?.playback?.isPlaying === true,
  tableSlot.send,
)

export function openFailure(failure: SavedResult, { services, open }: AppStore): Promise<void> {
  const { report } = failure
  return open('Repeating the failed run.', async () => {
    const featuredRun = await services.reproduceRun(failure)
    const run = restoreRun({ report, featuredRun })
    return runSlot.push({ run, title: `${report.task} The last grading` })
  })
}
