import { type AppStore, createEffect, formatError } from '../../kit/store/store.ts'
import { type EndingState, endingSlot } from './state.ts'

/** Measures the learner's programs each time the ending opens, because they may have been edited. */
export function createEndingLoader({ services, dispatch, getState }: AppStore) {
  return createEffect(
    () => endingSlot.find(getState()) !== undefined,
    async (_, signal) => {
      const show = (content: EndingState['content']) => {
        if (!signal.aborted) dispatch(endingSlot.set({ content }))
      }
      try {
        const ending = await services.compare(signal, (progress) => show({ kind: 'measuring', progress }))
        show({ kind: 'measured', ending })
      } catch (error) {
        show({ kind: 'error', message: formatError(error) })
      }
    },
  )
}
