import type { Subtrack } from '../../course/track/task.ts'
import { excludeOptionalTasks, type TrackEntry } from '../text/track-text.ts'
import type { ExploreState } from './explore/state.ts'
import type { FanoutState } from './fanout/state.ts'
import type { LwwState } from './lww/state.ts'
import type { OrderState } from './order/state.ts'
import type { RunState } from './run/state.ts'
import type { StudyState } from './study/state.ts'
import type { TaskState } from './task/state.ts'
import type { TrackState } from './track/state.ts'

/** All that the screens show is computed from this and nothing else. */
export type AppState = {
  size: TerminalSize
  screen: 'track' | 'task' | 'run' | 'explore' | 'fanout' | 'lww' | 'order' | 'study'
  isHelpOpen: boolean
  /** The hint that is open over the task or run screen. */
  hintLevel: number | undefined
  /** A sentence about the last key, until the next one. */
  notice: string
  track: TrackState
  /** The task that is open. */
  task: TaskState | undefined
  /** Its last grading, or the one that is going on. */
  run: RunState | undefined
  explore: ExploreState
  /** The fanout calculator, with what was last set on it. */
  fanout: FanoutState | undefined
  /** The race that loses a write, at the step that was last looked at. */
  lww: LwwState | undefined
  /** Which of two events came first, and the screen on which that was asked for. */
  order: (OrderState & { from: AppState['screen'] }) | undefined
  /** The study material, at what was last looked at. */
  study: StudyState | undefined
  /** Why there is no editor to open, if so. */
  noEditor: string | undefined
  /** Whether a screen reader reads the screens out: then nothing moves by itself. */
  isScreenReader: boolean
  /** Paths are shown relative to this folder. */
  baseFolder: string
}

export type TerminalSize = { columns: number; rows: number }

/** The beginning: on the list, at the first task of the track that is still to be done. */
export function initialState(
  given: Pick<AppState, 'size' | 'noEditor' | 'isScreenReader' | 'baseFolder'>,
  subtracks: Subtrack[],
  entries: TrackEntry[],
): AppState {
  const isNewUser = entries.every(({ status }) => status === 'new')
  const candidates = isNewUser ? entries : excludeOptionalTasks(entries)
  const first = candidates.find(({ status }) => status !== 'passed') ?? candidates[0]
  return {
    ...given,
    screen: 'track',
    isHelpOpen: false,
    hintLevel: undefined,
    notice: '',
    track: { subtracks, entries, selected: first?.task.number ?? '', query: '', searching: false },
    task: undefined,
    run: undefined,
    explore: {},
    fanout: undefined,
    lww: undefined,
    order: undefined,
    study: undefined,
  }
}
