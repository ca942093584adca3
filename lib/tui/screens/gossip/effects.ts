import { type AppStore, createEffect, stopOnAbort } from '../../kit/store/store.ts'
import { getLastRound, gossipSlot } from './state.ts'

const msPerRound = 900
/** Under heavy loss, a run has dozens of similar rounds, so it plays faster. */
const maxPlaybackMs = 15_000

export function createRoundTicker({ services: { clock }, dispatch, getState }: AppStore) {
  const tick = () => dispatch(gossipSlot.send({ kind: 'gossip-tick' }))
  return createEffect(
    () => {
      const screen = gossipSlot.find(getState())
      return gossipSlot.isOnTop(getState()) && screen?.isPlaying && screen.gossipRun
    },
    (gossipRun, signal) => {
      const intervalMs = Math.min(msPerRound, maxPlaybackMs / getLastRound(gossipRun))
      stopOnAbort(signal, clock.every(intervalMs, tick))
    },
  )
}
