import type { Subtrack } from '../../../course/track/task.ts'
import { excludeOptionalTasks, type TrackEntry } from '../../../render/print/track-text.ts'
import type { KnownMistake } from '../../../rules/grader/known-mistakes.ts'
import type { ChallengesState } from '../../screens/challenges/state.ts'
import type { EndingState } from '../../screens/ending/state.ts'
import type { FanoutState } from '../../screens/fanout/state.ts'
import type { LwwState } from '../../screens/lww/state.ts'
import type { PlayState } from '../../screens/playground/state.ts'
import type { RepairState } from '../../screens/repair/state.ts'
import type { RunState, SolutionSources } from '../../screens/run/state.ts'
import type { StepperState } from '../../screens/stepper/state.ts'
import type { StudyState } from '../../screens/study/state.ts'
import type { TaskState } from '../../screens/task/state.ts'
import type { TrackState } from '../../screens/track/state.ts'

export type ScreenState =
  | ({ kind: 'track' } & TrackState)
  | ({ kind: 'task' } & TaskState)
  /** Shows the grading of the task below it. The task owns that grading, so it outlasts this screen. */
  | { kind: 'result' }
  /** A run of a program that isn't the task's own: its problem, a mistake's example, a repair or a Maelstrom test. */
  | { kind: 'run'; run: RunState; example?: KnownMistake; title?: string }
  | ({ kind: 'stepper' } & StepperState)
  | { kind: 'hints'; level: number }
  | { kind: 'solution'; sources: SolutionSources }
  | ({ kind: 'play' } & PlayState)
  | ({ kind: 'challenges' } & ChallengesState)
  | ({ kind: 'repair' } & RepairState)
  | ({ kind: 'fanout' } & FanoutState)
  | ({ kind: 'lww' } & LwwState)
  | ({ kind: 'study' } & StudyState)
  | ({ kind: 'ending' } & EndingState)
  | { kind: 'help' }
  | { kind: 'actions'; query: string; index: number }

export type ScreenKind = ScreenState['kind']
export type ScreenOf<Kind extends ScreenKind> = Extract<ScreenState, { kind: Kind }>

export type AppState = {
  /** The open screens. The last one is on display, and going back closes it. */
  stack: ScreenState[]
  /** The last closed screen of each kind. It's read only to reopen a screen as the learner left it. */
  closed: { [Kind in ScreenKind]?: ScreenOf<Kind> }
  /** Shown above the footer until the next key press. */
  notice: string
  size: TerminalSize
  /** Explains why no editor is available, if none is. */
  editorError: string | undefined
  /** Screen-reader mode disables animation. */
  isScreenReader: boolean
  /** Paths are shown relative to this folder. */
  baseFolder: string
}

export type TerminalSize = { columns: number; rows: number }

export type ScreenProps<Kind extends ScreenKind> = { screen: ScreenOf<Kind>; state: AppState }

export const getScreen = ({ stack }: AppState) => stack.at(-1) as ScreenState

/** The open screen of this kind that is nearest to the top. */
export function findScreen<Kind extends ScreenKind>({ stack }: AppState, kind: Kind) {
  return stack.findLast((screen): screen is ScreenOf<Kind> => screen.kind === kind)
}

/** For the screens that only a task can open, such as its result and its hints. */
export function getOpenTask(state: AppState): TaskState {
  const task = findScreen(state, 'task')
  if (task === undefined) throw new Error(`The ${getScreen(state).kind} screen is open without a task.`)
  return task
}

/** The run on display or, under another screen, the one that was on display last. */
export function getRun({ stack }: AppState): RunState | undefined {
  return stack.findLast((screen) => 'run' in screen)?.run
}

export const showsRun = (state: AppState) => ['result', 'run'].includes(getScreen(state).kind)

/** The state without its top screen, which is what the help and the action list describe. */
export const uncover = (state: AppState): AppState => ({ ...state, stack: state.stack.slice(0, -1) })

/** Selects the warm-up for a new user, and otherwise the first unfinished task. */
export function openTrack(subtracks: Subtrack[], entries: TrackEntry[]): ScreenOf<'track'> {
  const isNewUser = entries.every(({ status }) => status === 'new')
  const candidates = isNewUser ? entries : excludeOptionalTasks(entries)
  const first = candidates.find(({ status }) => status !== 'passed') ?? candidates[0]
  return {
    kind: 'track',
    subtracks,
    entries,
    selected: first?.task.number ?? '',
    query: '',
    searching: false,
  }
}
