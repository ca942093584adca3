import { isLoading } from '../state/lww.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, formatError } from './store.ts'

/** Returns a function to call after each state change. It simulates one race at a time, with the latest config. */
export function createRaceLoader(services: TuiServices, { dispatch, getState }: AppStore) {
  let isRunning = false
  return async () => {
    if (isRunning) return
    isRunning = true
    for (let { lww } = getState(); lww && isLoading(lww); lww = getState().lww) {
      try {
        dispatch({ kind: 'lww-loaded', demo: await services.race(lww.config) })
      } catch (error) {
        if (getState().lww?.config === lww.config) dispatch({ kind: 'lww-failed', error: formatError(error) })
      }
    }
    isRunning = false
  }
}
