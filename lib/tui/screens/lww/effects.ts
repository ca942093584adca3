import type { TuiServices } from '../../kit/store/services.ts'
import { findScreen } from '../../kit/store/state.ts'
import { type AppStore, formatError } from '../../kit/store/store.ts'
import { isLoading } from './state.ts'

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
