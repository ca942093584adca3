import type { Task } from '../../../course/track/task.ts'
import type { KnownMistake } from '../../../grading/grader/known-mistakes.ts'
import type { GradeEvent } from '../../../grading/report/grade-event.ts'
import type { TrackEntry } from '../../text/course/track-text.ts'
import type { AppState, TerminalSize } from './app.ts'
import { type EndingAction, reduceEnding } from './ending.ts'
import { type FanoutAction, openFanout, reduceFanout } from './fanout.ts'
import { listHints } from './hints.ts'
import { type LwwAction, openLww, pauseLww, reduceLww } from './lww.ts'
import { openPlayground, type PlaygroundSetup, type PlayState } from './play.ts'
import { type PlayAction, reducePlay } from './play-reduce.ts'
import { getGrading, type LastGradingResult } from './run.ts'
import { syncCodeTab } from './run-code.ts'
import { type RunAction, reduceRun, startProblemRun, startRun } from './run-reduce.ts'
import { reduceStudy, type StudyAction } from './study.ts'
import { openStudy, type StudyStart } from './study-open.ts'
import { getAdjacentPage, type ProblemState, type TaskProgressSummary, type TaskState } from './task.ts'
import { reduceTrack, type TrackAction } from './track.ts'

export type AppAction =
  | { kind: 'resize'; size: TerminalSize }
  | { kind: 'notice'; text: string }
  | { kind: 'help'; open: boolean }
  | { kind: 'actions'; list: AppState['actionList'] }
  | { kind: 'hint-select'; level: number | undefined }
  | { kind: 'hint-step'; by: 1 | -1 }
  | TrackAction
  | { kind: 'open'; task: TaskState }
  | { kind: 'cycle-page'; by: 1 | -1 }
  | { kind: 'problem-loaded'; problem: ProblemState }
  | { kind: 'show-problem' }
  | { kind: 'back' | 'show-run' | 'fanout' | 'lww' | 'ending' }
  | { kind: 'progress'; entries: TrackEntry[]; task: TaskProgressSummary | undefined }
  /** Shows a result that was graded earlier or in another terminal. */
  | { kind: 'result'; result: LastGradingResult; at: number }
  | { kind: 'watching'; on: boolean }
  | { kind: 'starting-point'; from: Task | undefined }
  | { kind: 'grade'; at: number }
  | FanoutAction
  | LwwAction
  | EndingAction
  | { kind: 'study'; start: StudyStart }
  | { kind: 'example-start'; mistake: KnownMistake; at: number }
  | StudyAction
  | RunAction
  | { kind: 'playground-open'; setup: PlaygroundSetup; from?: PlayState['from'] }
  | PlayAction

export function reduce(state: AppState, action: AppAction): AppState {
  const { track, task, run, fanout, lww, study, play, example, ending } = state
  if (isFor('track', action)) return { ...state, track: reduceTrack(track, action) }
  if (isFor('fanout', action)) return { ...state, fanout: fanout && reduceFanout(fanout, action) }
  if (isFor('lww', action)) return { ...state, lww: lww && reduceLww(lww, action) }
  if (isFor('study', action)) return { ...state, study: study && reduceStudy(study, action) }
  if (isFor('ending', action)) return { ...state, ending: ending && reduceEnding(ending, action) }
  if (isFor('play', action)) return { ...state, play: play && reducePlay(play, action) }
  switch (action.kind) {
    case 'resize':
      return { ...state, size: action.size }
    case 'notice':
      return { ...state, notice: action.text }
    case 'help':
      return { ...state, isHelpOpen: action.open }
    case 'actions':
      return { ...state, actionList: action.list }
    case 'hint-select':
      return { ...state, hintLevel: action.level }
    case 'hint-step': {
      const levels = listHints(state).map(({ level }) => level)
      const hintLevel = levels[levels.indexOf(state.hintLevel ?? 0) + action.by]
      return hintLevel ? { ...state, hintLevel } : state
    }
    case 'open': {
      // Reopening the same task keeps its last result.
      const lastRun = run?.task === action.task.task.number ? run : undefined
      return {
        ...state,
        screen: 'task',
        task: action.task,
        run: lastRun,
        track: { ...track, searching: false },
      }
    }
    case 'cycle-page':
      return { ...state, task: task && { ...task, page: getAdjacentPage(state, action.by) } }
    case 'problem-loaded':
      return { ...state, task: task && { ...task, problem: action.problem } }
    case 'show-problem': {
      if (task?.problem?.kind !== 'loaded') return state
      const problemRun = startProblemRun(task.task.number, task.problem, run, !state.isScreenReader)
      return { ...state, screen: 'run', run: problemRun }
    }
    case 'playground-open': {
      const setup = { ...action.setup, isPlaying: action.setup.isPlaying && !state.isScreenReader }
      const pausedRun = run?.viewer ? { ...run, viewer: { ...run.viewer, isPlaying: false } } : run
      return { ...state, screen: 'play', play: openPlayground(setup, action.from), run: pausedRun }
    }
    case 'back':
      if (state.screen === 'play') return { ...state, screen: play?.from ?? 'track', play: undefined }
      // If a task is open, these screens were opened from its result.
      if ((state.screen === 'study' || state.screen === 'ending') && task) return { ...state, screen: 'run' }
      if (state.screen === 'lww' && task) return { ...state, screen: 'run', lww: lww && pauseLww(lww) }
      if (example)
        return { ...state, screen: 'study', task: example.task, run: example.run, example: undefined }
      return state.screen === 'run'
        ? { ...state, screen: 'task', run: getGrading(run) }
        : { ...state, screen: 'track', task: undefined, lww: lww && pauseLww(lww) }
    case 'fanout':
      return { ...state, screen: 'fanout', fanout: fanout ?? openFanout() }
    case 'lww':
      return { ...state, screen: 'lww', lww: openLww(lww) }
    case 'ending':
      return { ...state, screen: 'ending', ending: { tab: 'Guide', content: { kind: 'measuring' } } }
    case 'tick':
      return { ...state, run: run && reduceRun(run, action), lww: lww && reduceLww(lww, action) }
    case 'study':
      return { ...state, screen: 'study', study: openStudy(state, action.start) }
    case 'example-start': {
      const { mistake, at } = action
      const started = startRun(mistake.task.number, at)
      return { ...state, screen: 'run', task: undefined, run: started, example: { mistake, task, run } }
    }
    case 'show-run':
      return { ...state, screen: run === undefined ? state.screen : 'run' }
    case 'progress':
      return {
        ...state,
        track: { ...track, entries: action.entries },
        task: task && { ...task, progress: action.task ?? task.progress },
      }
    case 'result': {
      const { result, at } = action
      const event: GradeEvent = { kind: 'done', ...result }
      const started = startRun(result.report.task, at)
      return { ...state, run: reduceRun(started, { kind: 'event', event, autoplay: false }) }
    }
    case 'starting-point':
      return { ...state, task: task && { ...task, startingPoint: action.from } }
    case 'watching':
      return { ...state, task: task && { ...task, watching: action.on } }
    case 'grade': {
      if (task === undefined) return state
      const started = startRun(task.task.number, action.at, getGrading(run)?.viewer)
      return { ...state, screen: 'run', hintLevel: undefined, run: started }
    }
    default:
      return { ...state, run: run && syncCodeTab(run, reduceRun(run, action)) }
  }
}

type ScreenAction<Name extends string> = Extract<AppAction, { kind: `${Name}-${string}` }>

function isFor<Name extends string>(screen: Name, action: AppAction): action is ScreenAction<Name> {
  return action.kind.startsWith(`${screen}-`)
}
