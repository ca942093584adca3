import type { TuiServices } from '../../terminal/effects/services.ts'
import { type AppStore, createEffect, formatError } from '../../terminal/effects/store.ts'
import { findScreen } from '../../terminal/state/app.ts'
import type { EndingState } from './state/ending.ts'

/** Measures the learner's programs each time the ending opens, because they may have been edited. */
export function createEndingLoader(services: TuiServices, { dispatch, getState }: AppStore) {
  return createEffect(
    () => findScreen(getState(), 'ending') !== undefined,
    async (_, signal) => {
      const show = (content: EndingState['content']) => {
        if (!signal.aborted) dispatch({ kind: 'ending-content', content })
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
