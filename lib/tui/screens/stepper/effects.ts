import type { TuiServices } from '../../kit/store/services.ts'
import { findScreen } from '../../kit/store/state.ts'
import { type AppStore, createEffect, formatError } from '../../kit/store/store.ts'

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
