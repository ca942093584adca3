import type { GradeEvent } from '../../grading/grade/grade-event.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { TrackEntry } from '../text/track-text.ts'
import type { ExploreState } from './explore/state.ts'
import { type FanoutAction, openFanout, reduceFanout } from './fanout/state.ts'
import { type LwwAction, openLww, pauseLww, reduceLww } from './lww/state.ts'
import { type OrderAction, openOrder, reduceOrder } from './order/state.ts'
import { type RunAction, reduceRun, startRun } from './run/reduce.ts'
import type { RunState } from './run/state.ts'
import type { LastGradingResult, TaskProgressSummary } from './services.ts'
import type { AppState, TerminalSize } from './state.ts'
import type { StudyTexts } from './study/items.ts'
import { openStudy, reduceStudy, type StudyAction } from './study/state.ts'
import type { TaskState } from './task/state.ts'
import { reduceTrack, type TrackAction } from './track/state.ts'

export type AppAction =
  | { kind: 'resize'; size: TerminalSize }
  | { kind: 'notice'; text: string }
  | { kind: 'help'; open: boolean }
  | { kind: 'hint-select'; level: number | undefined }
  | { kind: 'hint-step'; by: 1 | -1 }
  | TrackAction
  | { kind: 'open'; task: TaskState }
  /** Toggles between the task's overview and its details. */
  | { kind: 'details' }
  | { kind: 'back' }
  | { kind: 'show-run' }
  | { kind: 'progress'; entries: TrackEntry[]; task: TaskProgressSummary | undefined }
  /** Shows a result that was graded earlier or in another terminal. */
  | { kind: 'result'; result: LastGradingResult; at: number }
  | { kind: 'watching'; on: boolean }
  | { kind: 'grade'; at: number }
  | { kind: 'explore-start' }
  | { kind: 'explore-update'; changes: ExploreState }
  | { kind: 'explore-open' }
  | { kind: 'fanout' }
  | FanoutAction
  | { kind: 'lww' }
  | LwwAction
  /** Starts the happens-before quiz. */
  | { kind: 'order'; trace: Trace }
  | OrderAction
  | { kind: 'study'; texts: StudyTexts; seed: number }
  | StudyAction
  | RunAction

export function reduce(state: AppState, action: AppAction): AppState {
  switch (action.kind) {
    case 'resize':
      return { ...state, size: action.size }
    case 'notice':
      return { ...state, notice: action.text }
    case 'help':
      return { ...state, isHelpOpen: action.open }
    case 'hint-select':
      return { ...state, hintLevel: action.level }
    case 'hint-step': {
      const hintLevel = (state.hintLevel ?? 0) + action.by
      return state.task?.hints[hintLevel - 1] ? { ...state, hintLevel } : state
    }
    case 'select':
    case 'select-task':
    case 'search':
    case 'search-type':
    case 'search-erase':
    case 'search-end':
      return { ...state, track: reduceTrack(state.track, action) }
    case 'open':
      return {
        ...state,
        screen: 'task',
        task: action.task,
        run: keepRunFor(state, action.task),
        track: { ...state.track, searching: false },
      }
    case 'details':
      return {
        ...state,
        task: state.task && { ...state.task, isDetailed: !state.task.isDetailed },
      }
    case 'back':
      if (state.screen === 'order') return { ...state, screen: state.order?.from ?? 'track' }
      // If a task is open, the study screen was opened from its result.
      if (state.screen === 'study' && state.task !== undefined) return { ...state, screen: 'run' }
      return state.screen === 'run'
        ? { ...state, screen: 'task' }
        : { ...state, screen: 'track', task: undefined, lww: state.lww && pauseLww(state.lww) }
    case 'explore-start':
      return { ...state, screen: 'explore', explore: {} }
    case 'explore-update':
      return { ...state, explore: { ...state.explore, ...action.changes } }
    case 'explore-open': {
      const result = state.explore.gradeResult
      return result ? reduce({ ...state, screen: 'run' }, { kind: 'result', result, at: 0 }) : state
    }
    case 'fanout':
      return { ...state, screen: 'fanout', fanout: state.fanout ?? openFanout() }
    case 'fanout-field':
    case 'fanout-adjust':
    case 'fanout-sample':
    case 'fanout-guess':
    case 'fanout-view':
    case 'fanout-axis':
      return { ...state, fanout: state.fanout && reduceFanout(state.fanout, action) }
    case 'lww':
      return { ...state, screen: 'lww', lww: openLww(state.lww) }
    case 'lww-loaded':
    case 'lww-failed':
    case 'lww-step':
    case 'lww-play':
    case 'lww-skew':
    case 'lww-seed':
      return { ...state, lww: state.lww && reduceLww(state.lww, action) }
    case 'order': {
      const order = openOrder(action.trace)
      return order === undefined
        ? { ...state, notice: tooFewMessages }
        : { ...state, screen: 'order', order: { ...order, from: state.screen } }
    }
    case 'order-answer':
    case 'order-next':
      return { ...state, order: state.order && { ...state.order, ...reduceOrder(state.order, action) } }
    case 'tick':
      return {
        ...state,
        run: state.run && reduceRun(state.run, action),
        lww: state.lww && reduceLww(state.lww, action),
      }
    case 'study':
      return { ...state, screen: 'study', study: state.study ?? openStudy(action.texts, action.seed) }
    case 'study-select':
    case 'study-tab':
    case 'study-focus':
    case 'study-search':
    case 'study-random':
    case 'study-task':
    case 'study-about':
      return { ...state, study: state.study && reduceStudy(state.study, action) }
    case 'show-run':
      return { ...state, screen: state.run === undefined ? state.screen : 'run' }
    case 'progress':
      return {
        ...state,
        track: { ...state.track, entries: action.entries },
        task: state.task && { ...state.task, progress: action.task ?? state.task.progress },
      }
    case 'result': {
      const { result, at } = action
      const event: GradeEvent = { kind: 'done', ...result }
      const run = startRun(result.report.task, at)
      return { ...state, run: reduceRun(run, { kind: 'event', event, autoplay: false }) }
    }
    case 'watching':
      return { ...state, task: state.task && { ...state.task, watching: action.on } }
    case 'grade':
      if (state.task === undefined) return state
      return {
        ...state,
        screen: 'run',
        hintLevel: undefined,
        run: startRun(state.task.task.number, action.at, state.run?.viewer),
      }
    default:
      return { ...state, run: state.run && reduceRun(state.run, action) }
  }
}

/** Keeps the last result if the same task is reopened. */
function keepRunFor({ run }: AppState, { task }: TaskState): RunState | undefined {
  return run?.task === task.number ? run : undefined
}

const tooFewMessages = 'This run has too few messages for a happens-before quiz.'
