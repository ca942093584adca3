import { sum } from '../../common/collections.ts'
import { findAdjacentKeyframe, positionToTime, type Timeline, timeToPosition } from './timeline.ts'

/** A clock that plays along a timeline, or steps between its keyframes. */
export type Playback = {
  timeline: Timeline
  /** The real time that the whole timeline takes to play. */
  durationMs: number
  at: number
  isPlaying: boolean
}

export type PlaybackAction =
  | { kind: 'toggle-play' }
  | { kind: 'step'; by: 1 | -1 }
  | { kind: 'seek'; to: 'start' | 'end' }
  | { kind: 'tick'; elapsedMs: number }

/** Keeps playback from jumping after a stall. */
export const maxTickMs = 200

/** Stepping and seeking pause. Playing stops at the end, and starts over from there. */
export function reducePlayback<State extends Playback>(playback: State, action: PlaybackAction): State {
  const { timeline, durationMs, at, isPlaying } = playback
  switch (action.kind) {
    case 'toggle-play':
      if (isPlaying) return { ...playback, isPlaying: false }
      return { ...(isAtEnd(playback) ? pauseAt(playback, 'start') : playback), isPlaying: true }
    case 'step': {
      const shown = timeline.findLast((keyframe) => keyframe.at <= at)?.at ?? at
      return { ...playback, at: findAdjacentKeyframe(timeline, shown, action.by), isPlaying: false }
    }
    case 'seek':
      return pauseAt(playback, action.to)
    case 'tick': {
      if (!isPlaying) return playback
      const position = timeToPosition(timeline, at) + Math.min(action.elapsedMs, maxTickMs) / durationMs
      return { ...playback, at: positionToTime(timeline, position), isPlaying: position < 1 }
    }
  }
}

export function pauseAt<State extends Playback>(playback: State, edge: 'start' | 'end'): State {
  return { ...playback, at: playback.timeline.at(edge === 'start' ? 0 : -1)?.at ?? 0, isPlaying: false }
}

export const isAtEnd = ({ timeline, at }: Playback) => at >= (timeline.at(-1)?.at ?? 0)

/**
 * A playback whose clock counts slides, such as rows or rounds, instead of simulated ms. `slidesMs` says how long each
 * slide stays on display. One more slide follows them, and stays for good.
 */
export function createSlideshow(slidesMs: number[]): Playback {
  const durationMs = sum(slidesMs)
  const timeline = slidesMs.map((_, at) => ({ at, position: sum(slidesMs.slice(0, at)) / durationMs }))
  timeline.push({ at: slidesMs.length, position: 1 })
  return { timeline, durationMs, at: 0, isPlaying: false }
}

export const getSlideIndex = ({ at }: Playback) => Math.floor(at)
