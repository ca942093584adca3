import { isAtEnd } from '../../../render/viewer/playback.ts'
import { bindAction, hide, type KeyBinding, type Keymap } from '../../kit/keys/keymap.ts'
import { addNextStep, bindSkipToAnswer } from '../../kit/keys/next-step.ts'
import { appKeys, back, bindPlayback, scrollPages, scrollRows } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { bindPage } from '../task/bindings.ts'
import { getOpenAnswer } from '../task/state.ts'
import { type GossipPlayback, type GossipState, gossipSlot, runNextSeed } from './state.ts'

const { send } = gossipSlot

export function getGossipKeymap({ playback }: GossipState, state: AppState): Keymap {
  if (playback === undefined) return { bindings: [back, ...appKeys] }
  const { play, step, seeking } = bindPlayback(playback, send, state)
  const bindings = [
    step,
    play,
    state.stack.length > 1 ? back : hide(back),
    bindAction(runNextSeed(playback.gossipRun), 'Run the next seed', 'seed'),
    ...seeking,
    scrollRows,
    scrollPages,
    ...appKeys,
  ]
  return addNextStep({ bindings }, findNextStep(playback, state))
}

/** Only a prediction's run has a next step. */
function findNextStep(playback: GossipPlayback, state: AppState): KeyBinding | undefined {
  if (!getOpenAnswer(state, { kind: 'gossip', ...playback.gossipRun.gossip })) return undefined
  if (isAtEnd(playback)) return bindPage('Goal')
  return bindSkipToAnswer(send({ kind: 'seek', to: 'end' }))
}
