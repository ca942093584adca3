import { type GossipRun, runGossip } from '../../../demos/fanout/gossip-run.ts'
import {
  createSlideshow,
  type Playback,
  type PlaybackAction,
  pauseAt,
  reducePlayback,
} from '../../../render/viewer/playback.ts'
import type { PlainGossip } from '../../../rules/grader/grader.ts'
import { createSlot } from '../../kit/store/slot.ts'
import type { AppState } from '../../kit/store/state.ts'

/** Each round is a slide. */
export type GossipPlayback = Playback & { gossipRun: GossipRun }

/** `playback` is undefined while the run is being simulated. */
export type GossipState = { gossip: PlainGossip; playback?: GossipPlayback | undefined }

export const gossipSlot = createSlot<GossipState, PlaybackAction>('gossip', ({ playback }, action) => ({
  playback: playback && reducePlayback(playback, action),
}))

const msPerRound = 900
/** Under heavy loss, a run has dozens of similar rounds, so it plays faster. */
const maxPlaybackMs = 15_000

function createPlayback(gossipRun: GossipRun): GossipPlayback {
  const lastRound = gossipRun.rounds.length - 1
  const roundMs = Math.min(msPerRound, maxPlaybackMs / lastRound)
  return { ...createSlideshow(Array(lastRound).fill(roundMs)), gossipRun }
}

/** A screen reader has no playback, so it starts at the end. */
export function startPlayback(gossipRun: GossipRun, { isScreenReader }: AppState): GossipPlayback {
  const playback = createPlayback(gossipRun)
  return isScreenReader ? pauseAt(playback, 'end') : { ...playback, isPlaying: true }
}

/** Closes any earlier run. */
export const pushGossip = (opened: GossipState) =>
  gossipSlot.push(opened, (stack) => stack.filter((screen) => !gossipSlot.is(screen)))

export const openGossip = (gossipRun: GossipRun, state: AppState) =>
  pushGossip({ gossip: gossipRun.gossip, playback: startPlayback(gossipRun, state) })

export const runNextSeed = ({ gossip, seed }: GossipRun) =>
  gossipSlot.update(() => ({ playback: pauseAt(createPlayback(runGossip(gossip, seed + 1)), 'end') }))
