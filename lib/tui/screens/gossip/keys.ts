import {
  bind,
  bindAction,
  bindPair,
  hide,
  type KeyBinding,
  type Keymap,
  unless,
} from '../../kit/keys/keymap.ts'
import { addNextStep, bindSkipToAnswer } from '../../kit/keys/next-step.ts'
import {
  appKeys,
  back,
  playbackDisabledReason,
  scrollPages,
  scrollRows,
} from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { bindPage } from '../task/bindings.ts'
import { getOpenAnswer } from '../task/state.ts'
import { type GossipPlayback, type GossipState, getLastRound, gossipSlot } from './state.ts'

const { send } = gossipSlot

export function getGossipKeymap({ playback }: GossipState, state: AppState): Keymap {
  if (playback === undefined) return { bindings: [back, ...appKeys] }
  const { isPlaying } = playback
  const { isScreenReader, stack } = state
  const bindings = [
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
  ]
  return addNextStep({ bindings }, findNextStep(playback, state))
}

/** Only a prediction's run has a next step. */
function findNextStep({ gossipRun, round }: GossipPlayback, state: AppState): KeyBinding | undefined {
  if (!getOpenAnswer(state, { kind: 'gossip', ...gossipRun.gossip })) return undefined
  if (round === getLastRound(gossipRun)) return bindPage('Goal')
  return bindSkipToAnswer(send({ kind: 'gossip-step', by: Infinity }))
}
