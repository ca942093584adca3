import type { TuiServices } from '../../terminal/effects/services.ts'
import { type AppStore, formatError } from '../../terminal/effects/store.ts'
import { findScreen } from '../../terminal/state/app.ts'
import { isLoading } from './state/lww.ts'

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
