import { type AppStore, createEffect, formatError } from '../../kit/store/store.ts'
import { type FanoutOutcome, fanoutSlot } from './state.ts'

/** Changing an input or leaving the screen cancels the calculation. */
export function createFanoutCalculator({ services, dispatch, getState }: AppStore) {
  return createEffect(
    () => fanoutSlot.find(getState())?.pending,
    async (query, signal) => {
      const outcome = await services.calculateFanout(query, signal).then(
        (results): FanoutOutcome => ({ kind: 'solved', results }),
        (error): FanoutOutcome => ({ kind: 'error', message: formatError(error) }),
      )
      if (!signal.aborted) dispatch(fanoutSlot.set({ pending: undefined, outcome }))
    },
  )
}
