import type { TuiServices } from '../../terminal/effects/services.ts'
import { type AppStore, createEffect, formatError } from '../../terminal/effects/store.ts'
import { findScreen } from '../../terminal/state/app.ts'
import { getOpenItem, type Measurement } from './state/study.ts'
import { isComparison } from './state/study-items.ts'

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
