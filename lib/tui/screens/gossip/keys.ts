import { bind, bindAction, bindPair, hide, type Keymap, unless } from '../../kit/keys/keymap.ts'
import {
  appKeys,
  back,
  playbackDisabledReason,
  scrollPages,
  scrollRows,
} from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { type GossipState, gossipSlot } from './state.ts'

const { send } = gossipSlot

export function getGossipKeymap({ isPlaying }: GossipState, { isScreenReader, stack }: AppState): Keymap {
  return {
    bindings: [
      bindPair('step', (by) => send({ kind: 'gossip-step', by }), 'step'),
      unless(
        isScreenReader && playbackDisabledReason,
        bind('play', send({ kind: 'gossip-play' }), 'Play or pause', isPlaying ? 'pause' : 'play'),
      ),
      stack.length > 1 ? back : hide(back),
      bindAction(send({ kind: 'gossip-seed' }), 'Run the next seed', 'seed'),
      bindPair('ends', (by) => send({ kind: 'gossip-step', by: by * Infinity })),
      scrollRows,
      scrollPages,
      ...appKeys,
    ],
  }
}
