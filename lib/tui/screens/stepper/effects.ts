import { type AppStore, createEffect, formatError } from '../../kit/store/store.ts'
import { stepperSlot } from './state.ts'

export function createStepperLoader({ services, dispatch, getState }: AppStore) {
  return createEffect(
    () => stepperSlot.find(getState())?.source,
    async ({ trace }, signal) => {
      const file = stepperSlot.find(getState())?.file
      if (file === undefined) return
      const recording = await services
        .recordCode(file, trace)
        .catch((error) => ({ kind: 'error', message: formatError(error) }) as const)
      if (!signal.aborted) dispatch(stepperSlot.send({ kind: 'stepper-recorded', recording }))
    },
  )
}
