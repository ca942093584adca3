import { defaultSeed } from '../../../course/track/default-seed.ts'
import type { Report } from '../../../report/report.ts'
import { createEarlierDesignLoader, playExample } from '../../kit/store/example-state.ts'
import type { TableRequest } from '../../kit/store/services.ts'
import type { AppState } from '../../kit/store/state.ts'
import { type AppStore, createEffect } from '../../kit/store/store.ts'
import { getShownExample } from '../run/display.ts'
import { getRun, sendToRun, setRun } from '../run/slot.ts'
import { getReport } from '../run/state.ts'
import { getOpenTask } from '../task/state.ts'
import { resultSlot, showsRun } from './state.ts'

/** Runs a pass's example only once its Table tab is on display, so that the pass doesn't wait for it. */
export function createExampleLoaders(store: AppStore) {
  const { services, dispatch, getState } = store
  const unavailable = setRun({ example: undefined, tableSource: 'viewer' })

  const findExample = (state: AppState) => (showsRun(state) ? getShownExample(getRun(state)) : undefined)

  function findDueReport(): Report | undefined {
    const example = findExample(getState())
    return example && example.result === undefined ? getReport(getRun(getState())) : undefined
  }

  function createRequest({ file }: Report): TableRequest {
    return { task: getOpenTask(getState()).task, file, isReference: false, seed: defaultSeed }
  }

  async function loadExample(report: Report, signal: AbortSignal): Promise<void> {
    // Any other pass is a Maelstrom test's, or one of our programs'.
    if (!resultSlot.isOnTop(getState())) return dispatch(unavailable)
    // The graded run's table takes its place, and the table screen reports the error.
    const table = await services.runTable(createRequest(report), signal).catch(() => undefined)
    if (signal.aborted) return
    // The file may have been edited since it passed.
    const isPassedProgram =
      table && 'run' in table && table.run.kind === 'finished' && table.run.programHash === report.programHash
    dispatch(
      isPassedProgram ? sendToRun({ kind: 'example-loaded', loaded: playExample(table) }) : unavailable,
    )
  }

  return [
    createEffect(findDueReport, loadExample),
    createEarlierDesignLoader(store, findExample, (loaded) => sendToRun({ kind: 'example-loaded', loaded })),
  ]
}
