import { type GossipRun, runGossip } from '../../../demos/fanout/gossip-run.ts'
import type { PlainGossip } from '../../../rules/grader/grader.ts'
import { createSlot } from '../../kit/store/slot.ts'
import type { AppState } from '../../kit/store/state.ts'

export type GossipPlayback = {
  gossipRun: GossipRun
  /** The last round on display. */
  round: number
  isPlaying: boolean
}

/** `playback` is undefined while the run is being simulated. */
export type GossipState = { gossip: PlainGossip; playback?: GossipPlayback | undefined }

type GossipAction =
  | { kind: 'gossip-play' | 'gossip-tick' | 'gossip-seed' }
  | { kind: 'gossip-step'; by: number }

export const gossipSlot = createSlot<GossipState, GossipAction>('gossip', ({ playback }, action) => ({
  playback: playback && { ...playback, ...reducePlayback(playback, action) },
}))

export const getLastRound = ({ rounds }: GossipRun) => rounds.length - 1

/** A screen reader has no playback, so it starts at the end. */
export function startPlayback(gossipRun: GossipRun, { isScreenReader }: AppState): GossipPlayback {
  return { gossipRun, round: isScreenReader ? getLastRound(gossipRun) : 0, isPlaying: !isScreenReader }
}

/** Closes any earlier run. */
export const pushGossip = (opened: GossipState) =>
  gossipSlot.push(opened, (stack) => stack.filter((screen) => !gossipSlot.is(screen)))

export const openGossip = (gossipRun: GossipRun, state: AppState) =>
  pushGossip({ gossip: gossipRun.gossip, playback: startPlayback(gossipRun, state) })

function reducePlayback(
  { gossipRun, round, isPlaying }: GossipPlayback,
  action: GossipAction,
): Partial<GossipPlayback> {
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
