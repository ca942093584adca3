import { hasRounds } from '../../text/propagation/rounds.ts'
import type { Intent, KeyBinding, Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, playbackDisabledReason, quit, scrolling } from '../keys/shared-bindings.ts'
import { orderQuiz } from '../order/keys.ts'
import type { AppState } from '../state.ts'
import { edit, grade, hint, reRun, watch } from '../task/keys.ts'
import { listFindings } from './failures.ts'
import type { RunAction } from './reduce.ts'
import { getActiveTab, getReport, minSplitColumns, type RunTab } from './state.ts'

const nextTask: KeyBinding = {
  keys: ['n'],
  label: 'next task',
  help: 'Open the next task',
  intent: { kind: 'next-task' },
  enabled: hasPassed,
}

const followUpKeys: KeyBinding[] = [
  {
    keys: ['s'],
    label: 'solution',
    help: 'Compare your program with the reference solution',
    intent: { kind: 'solution' },
    enabled: hasPassed,
  },
  {
    keys: ['X'],
    label: 'explore',
    help: 'Explore every schedule of a small cluster',
    intent: { kind: 'explore' },
    enabled: (state) =>
      getReport(state.run)?.explorable ??
      (hasPassed(state) === true ? "This task doesn't support exploration." : hasPassed(state)),
  },
  {
    keys: ['x'],
    label: 'mistake',
    help: 'Read about the likely cause',
    intent: { kind: 'read-about', tab: 'mistakes' },
    enabled: ({ run }) => Boolean(getReport(run)?.mistakes.length) || 'No known mistake was detected.',
  },
]

const studyKeys: KeyBinding[] = [
  {
    keys: ['i'],
    label: 'question',
    help: 'Answer an interview question about this task',
    intent: { kind: 'read-about', tab: 'interview' },
    enabled: isFinished,
  },
  {
    keys: ['c'],
    help: "Look up this task's concepts",
    intent: { kind: 'read-about', tab: 'concepts' },
    enabled: isFinished,
  },
]

const switchTab = bindPair(['shift-tab', 'tab'], 'cycle-tab', 'Previous or next tab', {
  label: 'view',
  footerKeys: ['tab'],
})
const stepClock = bindPair(['left', 'right'], 'step', 'Step backward or forward in time', { label: 'step' })
const selectNode = bindPair(['up', 'down'], 'node', 'Previous or next node', { label: 'node' })
const selectValue = bindPair(['V', 'v'], 'value', 'Previous or next value (or node, in a chart)', {
  label: 'value',
  footerKeys: ['v'],
})
const selectFailure = bindPair(
  ['[', ']'],
  'cycle-failure',
  'Previous or next failure, including gold checks',
  {
    label: (state) => (hasPassed(state) === true ? 'missed star' : 'next failure'),
    footerKeys: [']'],
    enabled: hasOtherFindings,
  },
)

const play: KeyBinding = {
  keys: ['space'],
  label: ({ run }) => (run?.viewer?.isPlaying ? 'pause' : 'play'),
  help: 'Play or pause the run',
  intent: { kind: 'play' },
  enabled: (state) => (state.isScreenReader ? playbackDisabledReason : hasViewer(state)),
}
const openDetails: KeyBinding = {
  keys: ['enter'],
  label: 'details',
  help: "Show the selected node's state and the full message bodies",
  intent: { kind: 'run-overlay', overlay: { kind: 'details' } },
  enabled: hasViewer,
}
const closeOverlay: KeyBinding = {
  keys: ['esc', 'enter'],
  label: 'close',
  help: 'Return to the run',
  intent: { kind: 'run-overlay', overlay: undefined },
}
const toggleFilter: KeyBinding = {
  keys: ['a'],
  label: ({ run }) => (run?.viewer?.showsAllMessages ? 'filter' : 'all'),
  help: 'Show all messages, or only those with the selected value',
  intent: { kind: 'all-messages' },
  enabled: ({ run }) => run?.viewer?.flow.value !== undefined || 'This run has no value to filter by.',
}

const toggleRounds: KeyBinding = {
  keys: ['t'],
  label: ({ run }) => (run?.tableMode === 'rounds' ? 'nodes' : 'rounds'),
  help: 'Switch the table between nodes and gossip rounds',
  intent: { kind: 'table-mode' },
  enabled: ({ run }) => (run?.viewer && hasRounds(run.viewer.network)) || 'This run has no gossip rounds.',
}

const showRerun: KeyBinding = {
  keys: ['d'],
  label: ({ size }) => (size.columns >= minSplitColumns ? 'compare' : 'last failure'),
  help: 'Show how your edit changed the failing run (side by side in a wide window)',
  intent: { kind: 'show-rerun' },
  enabled: ({ run }) =>
    run?.rerun?.previous !== undefined || 'No failing run has changed since the last grading.',
}

const navigationKeys: KeyBinding[] = [
  {
    keys: [...'123456789'],
    help: 'Go to a step of the explanation',
    intent: (key) => ({ kind: 'go-to-step', step: Number(key) - 1 }),
    enabled: showsFailure,
  },
  { keys: ['b'], help: 'Go to the violation', intent: { kind: 'go-to-violation' }, enabled: showsFailure },
  { keys: ['m'], help: 'Open the Messages tab', intent: { kind: 'show-tab', tab: 'Messages' } },
  bindPair(['{', '}'], 'cycle-run', 'Previous or next run'),
  bindPair(['<', '>'], 'speed', 'Halve or double the playback speed'),
  { ...orderQuiz, enabled: hasViewer },
]

const seekKeys: KeyBinding[] = [
  { keys: ['home'], help: 'Go to the start of the run', intent: { kind: 'clock', to: 'first' } },
  { keys: ['end'], help: 'Go to the end of the run', intent: { kind: 'clock', to: 'last' } },
]

const tabKeys: Record<RunTab, KeyBinding[]> = {
  Why: [stepClock, selectFailure, play, ...seekKeys],
  Table: [toggleRounds, play, selectNode, selectValue, ...seekKeys],
  Network: [stepClock, play, selectNode, selectValue, ...seekKeys],
  Messages: [stepClock, openDetails, toggleFilter],
  Logs: [stepClock, play],
  Checks: [selectFailure],
}

/** Bindings are in footer order: the next step first, then the keys of the active tab. */
export function getRunKeymap(state: AppState): Keymap {
  const { run, task } = state
  // A run from the learner's own test has no task.
  const ifTask = (...bindings: KeyBinding[]) => (task ? bindings : [])
  const bindings = run?.overlay
    ? [closeOverlay, ...(run.overlay.kind === 'details' ? [stepClock] : []), ...ifTask(nextTask, edit, reRun)]
    : [
        ...(hasPassed(state) === true ? ifTask(nextTask, ...followUpKeys.slice(0, 1)) : ifTask(edit, hint)),
        switchTab,
        ...ifTask(showRerun),
        ...(run?.viewer ? tabKeys[getActiveTab(run)] : []),
        ...ifTask(...followUpKeys, grade, edit, back),
        selectFailure,
        stepClock,
        play,
        openDetails,
        selectValue,
        ...navigationKeys,
        ...ifTask(nextTask, hint, ...studyKeys, reRun, watch),
      ]
  return { bindings: removeShadowed([...bindings, ...scrolling, quit, help, interrupt]) }
}

/** Keeps only the first binding of each key. */
function removeShadowed(bindings: KeyBinding[]): KeyBinding[] {
  return bindings.filter(
    ({ keys }, index) =>
      bindings.findIndex((other) => other.keys.some((key) => keys.includes(key))) === index,
  )
}

function bindPair(
  keys: [backward: string, forward: string],
  kind: Extract<RunAction, { by: number }>['kind'],
  help: string,
  options?: Partial<KeyBinding>,
): KeyBinding {
  const intent = (key: string): Intent => ({ kind, by: key === keys[0] ? -1 : 1 })
  return { keys, footerKeys: keys, help, intent, enabled: hasViewer, ...options }
}

function hasViewer({ run }: AppState): true | string {
  if (run?.viewer) return true
  return run?.outcome.kind === 'running' ? 'No run has finished yet.' : 'This result has no run to show.'
}

function showsFailure({ run }: AppState): true | string {
  return run?.viewer?.explanation !== undefined || 'Nothing failed in this run.'
}

function hasOtherFindings({ run }: AppState): true | string {
  const findings = run ? listFindings(run) : []
  if (findings.length === 0) return 'Nothing has failed.'
  if (findings.length > 1 || !run?.viewer?.explanation || findings[0]?.trace !== run.viewer.network.trace)
    return true
  return run.plannedRuns === 0
    ? 'Only this run was saved. Press g to grade again.'
    : 'Nothing else has failed.'
}

function isFinished({ run }: AppState): true | string {
  return run?.outcome.kind !== 'running' || 'The program is still being graded.'
}

function hasPassed({ run }: AppState): true | string {
  return getReport(run)?.verdict === 'passed' || 'Pass this task first.'
}
