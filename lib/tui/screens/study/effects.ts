import type { TuiServices } from '../../kit/store/services.ts'
import { findScreen } from '../../kit/store/state.ts'
import { type AppStore, createEffect, formatError } from '../../kit/store/store.ts'
import { isComparison } from './items.ts'
import { getOpenItem, type Measurement } from './state.ts'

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
