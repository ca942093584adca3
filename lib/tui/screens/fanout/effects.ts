import type { TuiServices } from '../../kit/store/services.ts'
import { findScreen } from '../../kit/store/state.ts'
import { type AppStore, createEffect, formatError } from '../../kit/store/store.ts'
import type { FanoutOutcome } from './state.ts'

/** Changing an input or leaving the screen cancels the calculation. */
export function createFanoutCalculator(services: TuiServices, { dispatch, getState }: AppStore) {
  return createEffect(
    () => findScreen(getState(), 'fanout')?.pending,
    async (query, signal) => {
      const outcome = await services.calculateFanout(query, signal).then(
        (results): FanoutOutcome => ({ kind: 'solved', results }),
        (error): FanoutOutcome => ({ kind: 'error', message: formatError(error) }),
      )
      if (!signal.aborted) dispatch({ kind: 'fanout-calculated', outcome })
    },
  )
}
