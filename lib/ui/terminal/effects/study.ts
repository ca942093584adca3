import { findScreen } from '../state/app.ts'
import type { EndingState } from '../state/ending.ts'
import { getOpenItem, type Measurement } from '../state/study.ts'
import { isComparison } from '../state/study-items.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, createEffect, formatError } from './store.ts'

/** Runs a comparison while it's open. */
export function createComparisonLoader(services: TuiServices, { dispatch, getState }: AppStore) {
  const select = () => {
    const study = findScreen(getState(), 'study')
    const item = study && getOpenItem(study)
    return item && isComparison(item) && item
  }
  return createEffect(select, async (comparison, signal) => {
    const show = (measurement: Measurement | undefined) => {
      if (!signal.aborted) dispatch({ kind: 'study-measured', measurement })
    }
    show(undefined)
    try {
      const result = await services.runComparison(comparison, signal, (progress) =>
        show({ kind: 'running', progress }),
      )
      show({ kind: 'designs', result })
    } catch (error) {
      show({ kind: 'error', message: formatError(error) })
    }
  })
}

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
