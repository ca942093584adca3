import type { PredictionAnswer } from '../../../course/track/find-answer.ts'
import type { KeyBinding } from '../../kit/keys/keymap.ts'
import { replaceScreen, type StackChange } from '../../kit/store/reduce.ts'
import type { ShippedExample } from '../../kit/store/services.ts'
import { createSlot } from '../../kit/store/slot.ts'
import type { AppState, ScreenState } from '../../kit/store/state.ts'
import { type RunAction, reduceRun } from './reduce.ts'
import type { RunState } from './state.ts'

/** A run that isn't the open task's result: its problem, one of our programs, a saved failure or a Maelstrom test. */
export type RunScreenState = {
  run: RunState
  title: string
  example?: ShippedExample
  isOutdated?: boolean
  /** Set if this is the run that a prediction asks about. */
  answer?: PredictionAnswer | undefined
  /** Where Enter leads from a task's problem. */
  nextStep?: KeyBinding
}

export const runSlot = createSlot<RunScreenState>('run')

/** Any screen can own a run, by keeping it in a field of this name. */
const ownsRun = (screen: ScreenState): screen is ScreenState & { run: RunState | undefined; file?: string } =>
  'run' in screen

/** The run on display or, under another screen, the one that was on display last. */
export const getRun = ({ stack }: AppState) => stack.findLast(ownsRun)?.run

/** That run's program, if its screen knows it before the report does. */
export const getRunFile = ({ stack }: AppState) => stack.findLast(ownsRun)?.file

/** Changes the run that `getRun` returns. */
export const sendToRun = (action: RunAction): StackChange => ({
  kind: action.kind,
  apply(state) {
    const owner = state.stack.findLast(ownsRun)
    return owner?.run ? replaceScreen(state, owner, { ...owner, run: reduceRun(owner.run, action) }) : state
  },
})

export const setRun = (changes: Partial<RunState>) => sendToRun({ kind: 'set', changes })
