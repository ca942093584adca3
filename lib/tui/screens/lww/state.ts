import { defaultRaceConfig, type RaceConfig } from '../../../demos/lww/config.ts'
import type { LwwDemo } from '../../../demos/lww/demo.ts'
import { buildRaceScenes, type RaceScene } from '../../../demos/lww/scenes.ts'
import {
  createSlideshow,
  isAtEnd,
  type Playback,
  type PlaybackAction,
  reducePlayback,
} from '../../../render/viewer/playback.ts'
import { createSlot } from '../../kit/store/slot.ts'

export type LoadedRace = { demo: LwwDemo; scenes: RaceScene[] }

export type LwwState = {
  config: RaceConfig
  /** After `config` changes, the previous race stays on display until the new one has loaded. */
  race?: LoadedRace
  error?: string | undefined
  /** Each scene is a slide. */
  playback: Playback
}

export type LwwAction = { kind: 'lww-loaded'; demo: LwwDemo } | PlaybackAction

/** Long enough to read both explanations. */
export const sceneDurationMs = 6000
/** More than any race has. Keys work before the first race has loaded, and move through this many scenes until then. */
const maxScenes = 100

const createPlayback = (sceneCount: number) => createSlideshow(Array(sceneCount - 1).fill(sceneDurationMs))

/** Resumes at the same scene. Clearing the error retries a race that failed to load. */
export function openLww(previous: LwwState | undefined): LwwState {
  if (previous === undefined) return { config: defaultRaceConfig, playback: createPlayback(maxScenes) }
  return { ...previous, error: undefined, playback: { ...previous.playback, isPlaying: false } }
}

export const lwwSlot = createSlot('lww', reduceLww)

function reduceLww(state: LwwState, action: LwwAction): LwwState {
  const { playback } = state
  if (action.kind !== 'lww-loaded') return { ...state, playback: reducePlayback(playback, action) }
  const scenes = buildRaceScenes(action.demo)
  const last = scenes.length - 1
  const at = isAtEnd(playback) ? last : Math.min(playback.at, last)
  const resumed = { ...createPlayback(scenes.length), at, isPlaying: playback.isPlaying }
  return { ...state, race: { demo: action.demo, scenes }, playback: resumed }
}

export function isLoading({ race, config, error }: LwwState): boolean {
  return !error && (race?.demo.config.skewMs !== config.skewMs || race.demo.config.seed !== config.seed)
}
