import type { Subtrack } from '../../../course/track/task.ts'
import type { KnownMistake } from '../../../grading/grader/known-mistakes.ts'
import { excludeOptionalTasks, type TrackEntry } from '../../text/course/track-text.ts'
import type { EndingState } from './ending.ts'
import type { FanoutState } from './fanout.ts'
import type { LwwState } from './lww.ts'
import type { PlayState } from './play.ts'
import type { RunState } from './run.ts'
import type { StudyState } from './study.ts'
import type { TaskState } from './task.ts'
import type { TrackState } from './track.ts'

export type AppState = {
  size: TerminalSize
  screen: 'track' | 'task' | 'run' | 'play' | 'fanout' | 'lww' | 'study' | 'ending'
  isHelpOpen: boolean
  actionList?: ActionListState | undefined
  /** The hint that is open over the task or run screen. */
  hintLevel?: number | undefined
  /** Shown above the footer until the next key press. */
  notice: string
  track: TrackState
  task?: TaskState | undefined
  /** The current or most recent grading. */
  run?: RunState | undefined
  play?: PlayState | undefined
  /** Set while `run` shows a mistake's example program. The learner's task and run return when it's closed. */
  example?: { mistake: KnownMistake; task: TaskState | undefined; run: RunState | undefined } | undefined
  fanout?: FanoutState | undefined
  lww?: LwwState | undefined
  study?: StudyState | undefined
  ending?: EndingState | undefined
  /** Explains why no editor is available, if none is. */
  editorError: string | undefined
  /** Screen-reader mode disables animation. */
  isScreenReader: boolean
  /** Paths are shown relative to this folder. */
  baseFolder: string
}

export type ActionListState = { query: string; index: number }

export type TerminalSize = { columns: number; rows: number }

/** Starts on the track, at the warm-up for a new user and otherwise at the first unfinished task. */
export function initialState(
  environment: Pick<AppState, 'size' | 'editorError' | 'isScreenReader' | 'baseFolder'>,
  subtracks: Subtrack[],
  entries: TrackEntry[],
): AppState {
  const isNewUser = entries.every(({ status }) => status === 'new')
  const candidates = isNewUser ? entries : excludeOptionalTasks(entries)
  const first = candidates.find(({ status }) => status !== 'passed') ?? candidates[0]
  return {
    ...environment,
    screen: 'track',
    isHelpOpen: false,
    notice: '',
    track: { subtracks, entries, selected: first?.task.number ?? '', query: '', searching: false },
  }
}
