import { type AppStore, createEffect, stopOnAbort } from '../../kit/store/store.ts'
import { getLastRound, gossipSlot, startPlayback } from './state.ts'

const msPerRound = 900
/** Under heavy loss, a run has dozens of similar rounds, so it plays faster. */
const maxPlaybackMs = 15_000

export function createGossipLoader({ services, dispatch, getState }: AppStore) {
  return createEffect(
    () => {
      const screen = gossipSlot.find(getState())
      return !screen?.playback && screen?.gossip
    },
    async (gossip, signal) => {
      const gossipRun = await services.runGossip(gossip)
      if (!signal.aborted) dispatch(gossipSlot.set({ playback: startPlayback(gossipRun, getState()) }))
    },
  )
}

export function createRoundTicker({ services: { clock }, dispatch, getState }: AppStore) {
  const tick = () => dispatch(gossipSlot.send({ kind: 'gossip-tick' }))
  return createEffect(
    () => {
      const playback = gossipSlot.find(getState())?.playback
      return gossipSlot.isOnTop(getState()) && playback?.isPlaying && playback.gossipRun
    },
    (gossipRun, signal) => {
      const intervalMs = Math.min(msPerRound, maxPlaybackMs / getLastRound(gossipRun))
      stopOnAbort(signal, clock.every(intervalMs, tick))
    },
  )
}
