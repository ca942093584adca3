import { defaultRaceConfig, type RaceConfig } from '../../../demos/lww/config.ts'
import type { LwwDemo } from '../../../demos/lww/demo.ts'
import { buildRaceScenes, type RaceScene } from '../../../demos/lww/scenes.ts'
import { createSlot } from '../../kit/store/slot.ts'

export type LoadedRace = { demo: LwwDemo; scenes: RaceScene[] }

export type LwwState = {
  config: RaceConfig
  /** After `config` changes, the previous race stays on display until the new one has loaded. */
  race?: LoadedRace
  error?: string | undefined
  sceneIndex: number
  /** The real time at which playback reached this scene. Undefined while paused. */
  shownSince?: number | undefined
}

export type LwwAction =
  | { kind: 'lww-loaded'; demo: LwwDemo }
  | { kind: 'lww-failed'; error: string }
  | { kind: 'lww-play'; now: number }
  | { kind: 'lww-step'; by: number }
  | { kind: 'lww-skew'; skewMs: number }
  | { kind: 'lww-seed' }

/** Long enough to read both explanations. */
export const sceneDurationMs = 6000

/** Resumes at the same scene. Clearing the error retries a race that failed to load. */
export function openLww(previous: LwwState | undefined): LwwState {
  return { config: defaultRaceConfig, sceneIndex: 0, ...previous, error: undefined, shownSince: undefined }
}

export const lwwSlot = createSlot('lww', reduceLww)

function reduceLww(state: LwwState, action: LwwAction | { kind: 'tick'; now: number }): LwwState {
  const { config, sceneIndex, shownSince } = state
  switch (action.kind) {
    case 'lww-loaded': {
      const loaded = { ...state, race: { demo: action.demo, scenes: buildRaceScenes(action.demo) } }
      return goToScene(loaded, isAtEnd(state) ? Infinity : sceneIndex)
    }
    case 'lww-failed':
      return { ...state, error: action.error }
    case 'lww-step':
      return pauseLww(goToScene(state, sceneIndex + action.by))
    case 'lww-play':
      if (shownSince !== undefined) return pauseLww(state)
      return { ...state, sceneIndex: isAtEnd(state) ? 0 : sceneIndex, shownSince: action.now }
    case 'tick': {
      if (shownSince === undefined || !state.race || action.now - shownSince < sceneDurationMs) return state
      const next = goToScene(state, sceneIndex + 1)
      return { ...next, shownSince: isAtEnd(next) ? undefined : action.now }
    }
    case 'lww-skew':
      return { ...state, config: { ...config, skewMs: action.skewMs }, error: undefined }
    case 'lww-seed':
      return { ...state, config: { ...config, seed: config.seed + 1 }, error: undefined }
  }
}

const pauseLww = (state: LwwState): LwwState => ({ ...state, shownSince: undefined })

export function isLoading({ race, config, error }: LwwState): boolean {
  return !error && (race?.demo.config.skewMs !== config.skewMs || race.demo.config.seed !== config.seed)
}

const isAtEnd = ({ race, sceneIndex }: LwwState) => race?.scenes[sceneIndex]?.kind === 'end'

/** Keys work before the first race has loaded, and the index is clamped again then. */
function goToScene(state: LwwState, index: number): LwwState {
  const sceneCount = state.race?.scenes.length ?? Number.MAX_SAFE_INTEGER
  return { ...state, sceneIndex: Math.max(0, Math.min(index, sceneCount - 1)) }
}
