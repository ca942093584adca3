import { type GossipRun, runGossip } from '../../../demos/fanout/gossip-run.ts'
import { createSlot } from '../../kit/store/slot.ts'
import type { AppState, ScreenState } from '../../kit/store/state.ts'

/** `round` is the last one on display. */
export type GossipState = { gossipRun: GossipRun; round: number; isPlaying: boolean }

type GossipAction =
  | { kind: 'gossip-play' | 'gossip-tick' | 'gossip-seed' }
  | { kind: 'gossip-step'; by: number }

export const gossipSlot = createSlot('gossip', reduceGossip)

export const getLastRound = ({ rounds }: GossipRun) => rounds.length - 1

/** A screen reader has no playback, so it starts at the end. */
export function openGossip(gossipRun: GossipRun, { isScreenReader }: AppState) {
  const round = isScreenReader ? getLastRound(gossipRun) : 0
  const closePrevious = (stack: ScreenState[]) => stack.filter((screen) => !gossipSlot.is(screen))
  return gossipSlot.push({ gossipRun, round, isPlaying: !isScreenReader }, closePrevious)
}

function reduceGossip(
  { gossipRun, round, isPlaying }: GossipState,
  action: GossipAction,
): Partial<GossipState> {
  const last = getLastRound(gossipRun)
  switch (action.kind) {
    case 'gossip-play':
      return { round: round === last ? 0 : round, isPlaying: !isPlaying }
    case 'gossip-tick':
      return { round: round + 1, isPlaying: round + 1 < last }
    case 'gossip-step':
      return { round: Math.max(0, Math.min(last, round + action.by)), isPlaying: false }
    case 'gossip-seed': {
      const next = runGossip(gossipRun.gossip, gossipRun.seed + 1)
      return { gossipRun: next, round: getLastRound(next), isPlaying: false }
    }
  }
}
