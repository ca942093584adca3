import { hasRounds } from '../../text/propagation/rounds.ts'
import { compare } from '../compare/keys.ts'
import { bind, bindPair, type KeyBinding, type Keymap, type StepKind } from '../keys/keymap.ts'
import { appKeys, back, playbackDisabledReason, scrolling } from '../keys/shared-bindings.ts'
import type { AppState } from '../state.ts'
import { edit, grade, hint, playground, restart, watch } from '../task/keys.ts'
import { codeKeys, showMessageCode, showStepCode } from './code-keys.ts'
import { listFindings } from './failures.ts'
import {
  getActiveTab,
  getDebrief,
  getReport,
  isProblemRun,
  minSplitColumns,
  type RunState,
  type RunTab,
} from './state.ts'

const nextTask = bind('n', 'next-task', 'Open the next task', {
  label: 'next task',
  enabled: (state) => {
    const debrief = getDebrief(state.run)
    if (debrief) return debrief.next !== undefined || 'There is no next task.'
    // `grade --all` saves its results without a debrief.
    return hasPassed(state) === true
      ? 'Press g to get a debrief, which names the next task.'
      : hasPassed(state)
  },
})

const showSolution = bind('s', 'solution', 'Compare your program with the reference solution', {
  label: 'solution',
  enabled: hasPassed,
})

const explore = bind('X', 'explore', 'Explore every schedule of a small cluster', {
  label: 'explore',
  enabled: (state) =>
    getReport(state.run)?.explorable ??
    (hasPassed(state) === true ? "This task doesn't support exploration." : hasPassed(state)),
})

const playFromHere = {
  ...playground,
  help: 'Open this run in the playground, at this time',
  enabled: hasViewer,
}

const explain = bind('x', { kind: 'read-about', tab: 'mistakes' }, 'Read about the likely cause', {
  label: 'explain',
  enabled: ({ run }) => Boolean(getReport(run)?.mistakes.length) || 'No known mistake was detected.',
})

const studyKeys: KeyBinding[] = [
  bind('i', { kind: 'read-about', tab: 'interview' }, 'Answer an interview question about this task', {
    label: 'question',
    enabled: isFinished,
  }),
  bind('c', { kind: 'read-about', tab: 'concepts' }, "Look up this task's concepts", { enabled: isFinished }),
]

const switchTab = bindViewerPair('shift-tab tab', 'cycle-tab', 'Open the previous or next tab', {
  label: 'view',
  footerKeys: ['tab'],
})
const stepClock = bindViewerPair('left right', 'step', 'Step backward or forward in time', { label: 'step' })
const selectNode = bindViewerPair('up down', 'node', 'Select the previous or next node', {
  label: 'node',
  enabled: ({ run }) => {
    const network = run?.viewer?.network
    if (!network || network.propagation.nodes.length === 1) return 'This run has only one node.'
    const showsRounds = getActiveTab(run) === 'Table' && run.tableMode === 'rounds' && hasRounds(network)
    return !showsRounds || 'Press t to show the nodes.'
  },
})
const selectMessage = bindViewerPair('up down k j', 'message', 'Select the previous or next message', {
  label: 'message',
})
const selectValue = bindViewerPair('V v', 'value', 'Select another value, or another node in a chart', {
  label: 'value',
  footerKeys: ['v'],
})
const selectFailure = bindViewerPair('[ ]', 'cycle-failure', 'Select another failure or missed star', {
  label: (state) => (hasPassed(state) === true ? 'missed star' : 'failure'),
  footerKeys: [']'],
  enabled: hasOtherFindings,
})

const play = bind('space', 'play', 'Play or pause the run', {
  label: ({ run }) => (run?.viewer?.isPlaying ? 'pause' : 'play'),
  enabled: (state) => (state.isScreenReader ? playbackDisabledReason : hasViewer(state)),
})
const openDetails = bind(
  'enter',
  { kind: 'run-overlay', overlay: { kind: 'details' } },
  'Show node state and full message bodies',
  { label: 'details', enabled: hasViewer },
)
const closeOverlay = bind('esc enter', { kind: 'run-overlay', overlay: undefined }, 'Return to the run', {
  label: 'close',
})
const toggleFilter = bind('a', 'all-messages', 'Show all messages, or only those with the selected value', {
  label: ({ run }) => (run?.viewer?.showsAllMessages ? 'filter' : 'all'),
  enabled: ({ run }) => run?.viewer?.flow.value !== undefined || 'This run has no value to filter by.',
})

const toggleRounds = bind('t', 'table-mode', 'Switch the table between nodes and gossip rounds', {
  label: ({ run }) => (run?.tableMode === 'rounds' ? 'nodes' : 'rounds'),
  enabled: ({ run }) => (run?.viewer && hasRounds(run.viewer.network)) || 'This run has no gossip rounds.',
})

const showRerun = bind('d', 'show-rerun', 'Show how your edit changed the failing run', {
  label: ({ size }) => (size.columns >= minSplitColumns ? 'before/after' : 'rerun'),
  enabled: ({ run }) =>
    run?.rerun?.previous !== undefined || 'No failing run has changed since the last grading.',
})

const explanationKeys: KeyBinding[] = [
  {
    keys: [...'123456789'],
    help: 'Go to a step of the explanation',
    intent: (key) => ({ kind: 'go-to-step', step: Number(key) - 1 }),
    enabled: showsFailure,
  },
  bind('b', 'go-to-violation', 'Go to the violation', { enabled: showsFailure }),
  bind('m', { kind: 'show-tab', tab: 'Messages' }, 'Open the Messages tab'),
  bindViewerPair('< >', 'speed', 'Halve or double the playback speed'),
]

const selectRun = bindViewerPair('{ }', 'cycle-run', 'Select the previous or next run')
const viewerKeys = [stepClock, play, openDetails, selectValue, ...explanationKeys]

const seekKeys: KeyBinding[] = [
  bind('home', { kind: 'clock', to: 'first' }, 'Go to the start of the run'),
  bind('end', { kind: 'clock', to: 'last' }, 'Go to the end of the run'),
]

const tabKeys: Record<RunTab, KeyBinding[]> = {
  Debrief: [selectFailure],
  Why: [stepClock, selectFailure, explain, showStepCode, play, ...seekKeys],
  Table: [toggleRounds, play, explore, selectNode, selectValue, ...seekKeys],
  Network: [stepClock, play, selectNode, selectValue, ...seekKeys],
  Messages: [stepClock, openDetails, showMessageCode, toggleFilter, selectMessage],
  Code: [...codeKeys, play, ...seekKeys],
  Logs: [stepClock, play],
  Checks: [selectFailure],
}

/** Bindings are in footer order: the keys that all tabs share, then those of the active tab. */
export function getRunKeymap(state: AppState): Keymap {
  const bindings = state.run && isProblemRun(state.run) ? listProblemKeys(state.run) : listGradingKeys(state)
  return { bindings: removeShadowed([...bindings, ...scrolling, ...appKeys]) }
}

/** The problem isn't a run of this task's program, so there's no code, diagnosis or other run to go to. */
function listProblemKeys(run: RunState): KeyBinding[] {
  if (run.overlay) return [closeOverlay, stepClock]
  const excluded = [showStepCode, showMessageCode, selectFailure, explain, explore]
  return [
    back,
    switchTab,
    ...tabKeys[getActiveTab(run)].filter((key) => !excluded.includes(key)),
    ...viewerKeys,
  ]
}

function listGradingKeys(state: AppState): KeyBinding[] {
  const { run, task } = state
  // A run from the learner's own test has no task.
  const ifTask = (...bindings: KeyBinding[]) => (task ? bindings : [])
  if (run?.overlay)
    return [
      closeOverlay,
      ...(run.overlay.kind === 'details' ? [stepClock, ...ifTask(playFromHere)] : []),
      ...ifTask(nextTask, edit, restart),
    ]
  const tab = run && getActiveTab(run)
  // The Code tab's own keys need the space in an 80-column footer.
  const isCode = run?.viewer !== undefined && tab === 'Code'
  const nextActions = hasPassed(state) === true ? [nextTask, showSolution] : [edit, hint]
  return [
    ...(getDebrief(run)?.completesTrack ? ifTask(compare) : []),
    ...(isCode ? ifTask({ ...edit, label: 'edit' }) : ifTask(...nextActions)),
    switchTab,
    ...(isCode ? ifTask(back) : ifTask(back, showRerun)),
    ...(run?.viewer && tab ? tabKeys[tab] : []),
    ...ifTask(...nextActions, playFromHere, showRerun, explain, explore, showSolution, grade, edit),
    selectFailure,
    // The debrief doesn't show a run.
    ...(tab === 'Debrief' ? [] : [...viewerKeys, selectRun]),
    ...ifTask(nextTask, compare, hint, ...studyKeys, restart, watch),
  ]
}

/** Keeps only the first binding of each key. */
function removeShadowed(bindings: KeyBinding[]): KeyBinding[] {
  return bindings.filter(
    ({ keys }, index) =>
      bindings.findIndex((other) => other.keys.some((key) => keys.includes(key))) === index,
  )
}

function bindViewerPair(keys: string, kind: StepKind, help: string, options?: Partial<KeyBinding>) {
  return bindPair(keys, kind, help, { enabled: hasViewer, ...options })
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
