import { maxRecordedEvents } from '../../../grading/explain/explain.ts'
import { findScreen, getRun } from '../state/app.ts'
import { getReport } from '../state/run.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, createEffect, formatError } from './store.ts'

/** Adds the code to an explanation that the report doesn't have. It waits for the report, so that it can't slow grading. */
export function createWhyLoader(services: TuiServices, { dispatch, getState }: AppStore) {
  return createEffect(
    () => {
      const run = getRun(getState())
      return getReport(run) && run?.why?.isComplete === false && run.why.check
    },
    async (check, signal) => {
      const run = getRun(getState())
      const [file, trace] = [getReport(run)?.file, run?.viewer?.network.trace]
      if (file === undefined || trace === undefined) return
      // The explanation stands without its code, and the stepper reports the error.
      const recording = await services.recordCode(file, trace, maxRecordedEvents).catch(() => undefined)
      if (!signal.aborted) dispatch({ kind: 'why-recorded', check, recording })
    },
  )
}

export function createStepperLoader(services: TuiServices, { dispatch, getState }: AppStore) {
  return createEffect(
    () => findScreen(getState(), 'stepper')?.source,
    async ({ trace }, signal) => {
      const file = findScreen(getState(), 'stepper')?.file
      if (file === undefined) return
      const recording = await services
        .recordCode(file, trace)
        .catch((error) => ({ kind: 'error', message: formatError(error) }) as const)
      if (!signal.aborted) dispatch({ kind: 'stepper-recorded', recording })
    },
  )
}
