import type { EndingState } from '../state/ending.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, formatError } from './store.ts'

/**
 * Call `sync` after each state change. It measures the learner's programs each time the ending opens, because they may
 * have been edited, and cancels that when it closes.
 */
export function createEndingLoader(services: TuiServices, { dispatch, getState }: AppStore) {
  let controller: AbortController | undefined

  function close() {
    controller?.abort()
    controller = undefined
  }

  return {
    async sync() {
      if (getState().screen !== 'ending') return close()
      if (controller) return
      controller = new AbortController()
      const { signal } = controller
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
    close,
  }
}
