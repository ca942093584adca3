import { findScreen } from '../state/app.ts'
import { isLoading } from '../state/lww.ts'
import type { TuiServices } from './services.ts'
import { type AppStore, formatError } from './store.ts'

/** Returns a function to call after each state change. It simulates one race at a time, with the latest config. */
export function createRaceLoader(services: TuiServices, { dispatch, getState }: AppStore) {
  let isRunning = false
  const getLww = () => findScreen(getState(), 'lww')
  return async () => {
    if (isRunning) return
    isRunning = true
    for (let lww = getLww(); lww && isLoading(lww); lww = getLww()) {
      try {
        dispatch({ kind: 'lww-loaded', demo: await services.race(lww.config) })
      } catch (error) {
        if (getLww()?.config === lww.config) dispatch({ kind: 'lww-failed', error: formatError(error) })
      }
    }
    isRunning = false
  }
}
