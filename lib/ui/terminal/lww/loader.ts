import { formatError } from '../format-error.ts'
import type { AppAction } from '../reduce.ts'
import type { TuiServices } from '../services.ts'
import type { AppState } from '../state.ts'
import { isLoading } from './state.ts'

/** Returns a function to call after each state change. It simulates one race at a time, with the latest config. */
export function createRaceLoader(
  services: TuiServices,
  { dispatch, state }: { dispatch: (action: AppAction) => void; state: () => AppState },
): () => Promise<void> {
  let isRunning = false
  return async () => {
    if (isRunning) return
    isRunning = true
    for (let { lww } = state(); lww && isLoading(lww); lww = state().lww) {
      try {
        dispatch({ kind: 'lww-loaded', demo: await services.race(lww.config) })
      } catch (error) {
        if (state().lww?.config === lww.config) dispatch({ kind: 'lww-failed', error: formatError(error) })
      }
    }
    isRunning = false
  }
}
