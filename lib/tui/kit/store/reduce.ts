import type { TrackEntry } from '../../../render/print/track-text.ts'
import { type ChallengesAction, reduceChallenges } from '../../screens/challenges/state.ts'
import { type EndingAction, reduceEnding } from '../../screens/ending/state.ts'
import { type FanoutAction, reduceFanout } from '../../screens/fanout/state.ts'
import { type LwwAction, reduceLww } from '../../screens/lww/state.ts'
import { type PlayAction, reducePlay } from '../../screens/playground/reduce.ts'
import { openPlayground, type PlaygroundSetup } from '../../screens/playground/state.ts'
import { type RepairAction, reduceRepair } from '../../screens/repair/state.ts'
import { type RunAction, reduceRun, startRun } from '../../screens/run/reduce.ts'
import { reduceStepper, type StepperAction } from '../../screens/stepper/state.ts'
import { reduceStudy, type StudyAction } from '../../screens/study/state.ts'
import type { TaskState } from '../../screens/task/state.ts'
import { reduceTrack, type TrackAction } from '../../screens/track/state.ts'
import { pop, popTo, push, update, updateRun } from './slot.ts'
import { type AppState, getScreen, type ScreenState, type TerminalSize } from './state.ts'

export type AppAction =
  | { kind: 'resize'; size: TerminalSize }
  | { kind: 'notice'; text: string }
  /** `replace` closes the screen on display first. */
  | { kind: 'push' | 'replace'; screen: ScreenState }
  | { kind: 'pop' }
  | { kind: 'task-opened'; task: Omit<TaskState, 'run'> }
  | { kind: 'task-changed'; changes: Partial<TaskState> }
  | { kind: 'progress'; entries: TrackEntry[] }
  | { kind: 'grading-started'; at: number }
  | { kind: 'playground-opened'; setup: PlaygroundSetup }
  | TrackAction
  | FanoutAction
  | LwwAction
  | EndingAction
  | StudyAction
  | RunAction
  | StepperAction
  | PlayAction
  | ChallengesAction
  | RepairAction
  /** Replaces any open screen of this kind, and whatever is above it. A challenge that led here closes too. */
  | { kind: 'reopen'; screen: ScreenState }

export function reduce(state: AppState, action: AppAction): AppState {
  if (isFor('track', action)) return update(state, 'track', (track) => reduceTrack(track, action))
  if (isFor('fanout', action)) return update(state, 'fanout', (fanout) => reduceFanout(fanout, action))
  if (isFor('lww', action)) return update(state, 'lww', (lww) => reduceLww(lww, action))
  if (isFor('study', action)) return update(state, 'study', (study) => reduceStudy(study, action))
  if (isFor('ending', action)) return update(state, 'ending', (ending) => reduceEnding(ending, action))
  if (isFor('stepper', action)) return update(state, 'stepper', (stepper) => reduceStepper(stepper, action))
  if (isFor('play', action)) return update(state, 'play', (play) => reducePlay(play, action))
  if (isFor('challenges', action))
    return update(state, 'challenges', (list) => reduceChallenges(list, action))
  if (isFor('repair', action)) return update(state, 'repair', (repair) => reduceRepair(repair, action))
  switch (action.kind) {
    case 'resize':
      return { ...state, size: action.size }
    case 'notice':
      return { ...state, notice: action.text }
    case 'push':
      return push(state, action.screen)
    case 'replace':
      return push(pop(state), action.screen)
    case 'reopen': {
      const index = state.stack.findIndex(({ kind }) => kind === action.screen.kind || kind === 'play')
      return push(
        { ...state, stack: index === -1 ? state.stack : state.stack.slice(0, index) },
        action.screen,
      )
    }
    case 'pop':
      return pop(state)
    case 'task-opened': {
      const { number } = action.task.task
      const track = update(popTo(state, 'track'), 'track', ({ selected, query }) => ({
        selected: number,
        query: selected === number ? query : '',
        searching: false,
      }))
      // A saved result has only one of its runs, so reopening the same task keeps the grading itself.
      const last = track.closed.task
      return push(track, {
        kind: 'task',
        ...action.task,
        run: last?.task.number === number ? last.run : undefined,
      })
    }
    case 'task-changed':
      return update(state, 'task', () => action.changes)
    case 'progress':
      return update(state, 'track', () => ({ entries: action.entries }))
    case 'grading-started': {
      const started = update(popTo(state, 'task'), 'task', ({ task, run }) => ({
        run: startRun(task.number, action.at, run?.viewer),
      }))
      return push(started, { kind: 'result' })
    }
    case 'playground-opened': {
      const isPlaying = action.setup.isPlaying && !state.isScreenReader
      // One challenge can lead straight to another.
      const stack = state.stack.filter(({ kind }) => kind !== 'play')
      return push({ ...state, stack }, { kind: 'play', ...openPlayground({ ...action.setup, isPlaying }) })
    }
    case 'tick':
      return getScreen(state).kind === 'lww'
        ? update(state, 'lww', (lww) => reduceLww(lww, action))
        : updateRun(state, (run) => reduceRun(run, action))
    default:
      return updateRun(state, (run) => reduceRun(run, action))
  }
}

type ScreenAction<Name extends string> = Extract<AppAction, { kind: `${Name}-${string}` }>

function isFor<Name extends string>(screen: Name, action: AppAction): action is ScreenAction<Name> {
  return action.kind.startsWith(`${screen}-`)
}
