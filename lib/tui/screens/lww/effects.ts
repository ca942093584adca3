import { type AppStore, formatError, tickWhile } from '../../kit/store/store.ts'
import { isLoading, lwwSlot } from './state.ts'

/** Simulates one race at a time, with the latest config. */
export function createRaceLoader({ services, dispatch, getState }: AppStore) {
  let isRunning = false
  const getLww = () => lwwSlot.find(getState())
  async function sync() {
    if (isRunning) return
    isRunning = true
    for (let lww = getLww(); lww && isLoading(lww); lww = getLww()) {
      try {
        dispatch(lwwSlot.send({ kind: 'lww-loaded', demo: await services.race(lww.config) }))
      } catch (error) {
        if (getLww()?.config === lww.config) dispatch(lwwSlot.set({ error: formatError(error) }))
      }
    }
    isRunning = false
  }
  return { sync }
}

export const createRaceTicker = tickWhile((state) => {
  const lww = lwwSlot.find(state)
  return lwwSlot.isOnTop(state) && lww?.race !== undefined && lww.playback.isPlaying
}, lwwSlot.send)
