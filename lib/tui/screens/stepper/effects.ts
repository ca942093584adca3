import type { TuiServices } from '../../terminal/effects/services.ts'
import { type AppStore, createEffect, formatError } from '../../terminal/effects/store.ts'
import { findScreen } from '../../terminal/state/app.ts'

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
