import { defaultSeed } from '../../../course/track/default-seed.ts'
import type { Baseline } from '../../../demos/table-run.ts'
import type { Report } from '../../../report/report.ts'
import { type ExampleState, findDueBaseline, playExample } from '../../kit/store/example-state.ts'
import type { TableRequest } from '../../kit/store/services.ts'
import { type AppStore, createEffect, formatError } from '../../kit/store/store.ts'
import { getShownExample } from '../run/display.ts'
import { getRun, sendToRun } from '../run/slot.ts'
import { getReport } from '../run/state.ts'
import { getOpenTask } from '../task/state.ts'
import { resultSlot, showsRun } from './state.ts'

/** Runs a pass's example only once its Table tab is on display, so that the pass doesn't wait for it. */
export function createExampleLoaders({ services, dispatch, getState, notify }: AppStore) {
  const unavailable = sendToRun({ kind: 'example-unavailable' })

  function findDue<Job>(select: (example: ExampleState) => Job) {
    const example = showsRun(getState()) && getShownExample(getRun(getState()))
    return example && select(example)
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

  async function loadEarlierDesign(baseline: Baseline, signal: AbortSignal): Promise<void> {
    try {
      const earlier = await services.measureEarlierDesign(baseline, signal)
      if (!signal.aborted) dispatch(sendToRun({ kind: 'example-loaded', loaded: { earlier } }))
    } catch (error) {
      if (!signal.aborted) notify(formatError(error))
    }
  }

  return [
    createEffect(
      () => findDue(({ result }) => result === undefined && getReport(getRun(getState()))),
      loadExample,
    ),
    createEffect(
      () => findDue((example) => findDueBaseline(example, getState().isScreenReader)),
      loadEarlierDesign,
    ),
  ]
}
