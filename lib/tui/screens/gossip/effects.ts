import { type AppStore, createEffect, tickWhile } from '../../kit/store/store.ts'
import { gossipSlot, startPlayback } from './state.ts'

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

export const createRoundTicker = tickWhile(
  (state) => gossipSlot.isOnTop(state) && gossipSlot.find(state)?.playback?.isPlaying === true,
  gossipSlot.send,
)
