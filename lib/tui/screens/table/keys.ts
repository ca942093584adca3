import { isAtEnd, pauseAt } from '../../../render/viewer/playback.ts'
import {
  bind,
  bindPair,
  hide,
  type KeyBinding,
  type Keymap,
  unavailable,
  unless,
  withHelp,
} from '../../kit/keys/keymap.ts'
import { addNextStep, bindSkipToAnswer, noNextStep } from '../../kit/keys/next-step.ts'
import {
  appKeys,
  back,
  bindPlayback,
  rootKeys,
  scrolling,
  scrollPages,
  scrollRows,
} from '../../kit/keys/shared-bindings.ts'
import { toRun } from '../../kit/panes/to-run.ts'
import { getCurrentRow, getViewer, type TablePlayback } from '../../kit/store/example-state.ts'
import type { AppState } from '../../kit/store/state.ts'
import { openStepper, stepperSlot } from '../stepper/state.ts'
import { bindPage } from '../task/bindings.ts'
import { openFailure } from './effects.ts'
import {
  getOwnFile,
  hasNetworkTab,
  openTable,
  showsNetwork,
  showsPrediction,
  type TableState,
  tableSlot,
} from './state.ts'

const { send } = tableSlot

export function getTableKeymap(table: TableState, state: AppState): Keymap {
  const { playback } = table
  const isRoot = state.stack.length === 1
  const bindings = [
    ...(playback && !state.isScreenReader ? listPlaybackKeys(table, playback, state) : scrolling),
    bindProgramSwitch(table),
    ...(isRoot ? [] : [back]),
    unless(state.editorError, bindEdit(table)),
    ...(playback ? [bindStepper(table, playback)] : []),
    ...(playback && showsNetwork(table) ? listNetworkKeys(playback) : []),
    // The note about the failure names this key.
    hide(bindFailure(table)),
    ...(isRoot ? rootKeys : appKeys),
  ]
  return addNextStep({ bindings }, findNextStep(table, state))
}

/** Only a prediction's table has a next step. */
function findNextStep(table: TableState, state: AppState): KeyBinding | undefined {
  const { result, playback } = table
  if (!showsPrediction(state)) return undefined
  if (result === undefined) return noNextStep
  if (playback === undefined || state.isScreenReader) return bindPage('Goal')
  if (isAtEnd(playback) && !showsNetwork(table)) return bindPage('Goal')
  return bindSkipToAnswer(tableSlot.set({ tab: 'Table', playback: pauseAt(playback, 'end') }))
}

function listPlaybackKeys(table: TableState, playback: TablePlayback, state: AppState): KeyBinding[] {
  const { play, step, seeking } = bindPlayback(playback, send, state)
  const switchTab = tableSlot.set({ tab: showsNetwork(table) ? 'Table' : 'Network' })
  return [
    play,
    step,
    unless(
      !hasNetworkTab(table) && 'This run has no other view.',
      bindPair('tab', () => switchTab, 'view'),
    ),
    ...seeking,
    ...(showsNetwork(table) ? [] : [scrollRows, scrollPages]),
  ]
}

function listNetworkKeys({ viewer }: TablePlayback): KeyBinding[] {
  return [
    bindPair('move', (by) => send({ kind: 'node', by }), 'node'),
    unless(
      viewer.network.propagation.values.length <= 1 && 'This run has no other value.',
      bind('nextValue', send({ kind: 'value', by: 1 }), 'Select the next value', 'value'),
    ),
  ]
}

function bindProgramSwitch(table: TableState): KeyBinding {
  const { request, tab } = table
  const toggle = tableSlot.set({ ...openTable({ ...request, isReference: !request.isReference }), tab })
  if (request.isReference && request.file !== undefined)
    return withHelp('Play your program', bind('answer', toggle, 'Play your program', 'yours'))
  return unless(
    getOwnFile(table) === undefined && 'There is no other program to play.',
    withHelp('Play our solution', bind('answer', toggle, 'Play our solution', 'our solution')),
  )
}

function bindEdit({ request: { file } }: TableState): KeyBinding {
  const intent = file ? ({ kind: 'edit', file } as const) : unavailable('This table has no program of yours.')
  return bind('edit', intent, 'Edit your program, then play any changes', 'edit')
}

/** The stepper gets only the learner's code, because ours would spoil the task. */
function bindStepper(table: TableState, playback: TablePlayback): KeyBinding {
  const title = `${table.request.task.number} This run, event by event`
  const open = () => {
    const viewer = getViewer(playback)
    return stepperSlot.push(
      openStepper(title, toRun(viewer), getOwnFile(table), getCurrentRow(playback) ?? viewer),
    )
  }
  return bind('open', open, 'Step through every message and line of this run', 'step through')
}

function bindFailure({ failure }: TableState): KeyBinding {
  return bind(
    'nextFailure',
    failure
      ? { kind: 'table-failure', perform: (store) => openFailure(failure, store) }
      : unavailable('This program has no failed grading.'),
    'Show the run that failed in the last grading',
  )
}
