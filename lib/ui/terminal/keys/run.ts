import { hasRounds } from '../../models/cluster/gossip-rounds.ts'
import { hasReplicaState } from '../../models/cluster/network-view.ts'
import { hasValueRows } from '../../models/table/node-rows.ts'
import { getEvidenceKind } from '../../models/viewer/table-subject.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import type { AppState } from '../state/app.ts'
import {
  getActiveTab,
  getDebrief,
  getReport,
  isProblemRun,
  type RunState,
  type RunTab,
} from '../state/run.ts'
import { listFindings } from '../state/run-failures.ts'
import { showEnding } from './ending.ts'
import { bind, bindAction, bindPair, type KeyBinding, type Keymap, withoutKey } from './keymap.ts'
import { showLostWrite } from './lww.ts'
import { startChallenge } from './play-challenge.ts'
import { codeKeys, showMessageCode, showStepCode } from './run-code.ts'
import {
  appKeys,
  back,
  playbackDisabledReason,
  scrolling,
  scrollPages,
  scrollRows,
} from './shared-bindings.ts'
import { edit, grade, hint, playground, watch } from './task.ts'

export const nextTask = bind('nextTask', 'next-task', 'Open the next task', {
  label: 'next task',
  enabled: (state) => {
    const debrief = getDebrief(state.run)
    if (debrief) return debrief.next !== undefined || 'There is no next task.'
    // `grade --all` and `--reporter` save their results without a debrief.
    return hasPassed(state) === true
      ? 'Press g to get a debrief, which names the next task.'
      : hasPassed(state)
  },
})

const showSolution = bindAction('solution', 'Compare your program with the reference solution', {
  label: 'solution',
  enabled: hasPassed,
})

const playFromHere = {
  ...playground,
  description: 'Open this run in the playground, at this time',
  enabled: hasViewer,
}

const explain = bind('study', { kind: 'read-about', tab: 'mistakes' }, 'Read about the likely cause', {
  label: 'study',
  enabled: ({ run }) => Boolean(getReport(run)?.mistakes.length) || 'No known mistake was detected.',
})

const question = bind('study', { kind: 'read-about', tab: 'interview' }, 'Answer an interview question', {
  label: 'question',
  enabled: isFinished,
})
const concepts = bindAction({ kind: 'read-about', tab: 'concepts' }, "Look up this task's concepts", {
  enabled: isFinished,
})

const switchTab = bindPair('tab', 'cycle-tab', { label: 'view', enabled: hasViewer })
const stepClock = bindPair('step', 'step', { label: 'step', enabled: hasViewer })
const selectMessage = bindPair('move', 'message', { label: 'message', enabled: hasViewer })
const selectNode = bindPair('move', 'node', {
  label: 'node',
  enabled: ({ run }) => {
    const network = run?.viewer?.network
    if (!network || network.propagation.nodes.length === 1) return 'This run has only one node.'
    const showsRounds = getActiveTab(run) === 'Table' && run.tableMode === 'rounds' && hasRounds(network)
    return !showsRounds || 'Type :overview to show the nodes.'
  },
})
const nextValue = bind('nextValue', { kind: 'value', by: 1 }, 'Select the next value, or member in a chart', {
  label: 'value',
  enabled: hasViewer,
})
const nextFailure = bind(
  'nextFailure',
  { kind: 'cycle-failure', by: 1 },
  'Show the next failure or missed star',
  {
    label: (state) => (hasPassed(state) === true ? 'missed star' : 'failure'),
    enabled: hasOtherFindings,
  },
)

const play = bind('play', 'play', 'Play or pause the run', {
  label: ({ run }) => (run?.viewer?.isPlaying ? 'pause' : 'play'),
  enabled: (state) => (state.isScreenReader ? playbackDisabledReason : hasViewer(state)),
})
const openDetails = bind(
  'open',
  { kind: 'run-overlay', overlay: { kind: 'details' } },
  "Show the node's state and full message bodies",
  { label: 'details', enabled: hasViewer },
)
const closeOverlay = bind('back', { kind: 'run-overlay', overlay: undefined }, 'Return to the run', {
  label: 'close',
})
const toggleFilter = bindAction('all-messages', 'Show all messages, or filter them by the selected value', {
  label: ({ run }) => (run?.viewer?.showsAllMessages ? 'filter' : 'all messages'),
  enabled: ({ run }) => run?.viewer?.flow.value !== undefined || 'This run has no value to filter by.',
})

function bindTableMode(
  mode: RunState['tableMode'],
  description: string,
  isAvailable: (viewer: RunViewerState) => true | string,
) {
  return bindAction({ kind: 'table-mode', mode }, description, {
    label: mode,
    enabled: (state) => {
      if (state.run?.tableMode === mode) return 'The table already shows this.'
      return state.run?.viewer ? isAvailable(state.run.viewer) : hasViewer(state)
    },
  })
}

const showRounds = bindTableMode(
  'rounds',
  'Show the gossip rounds in the table',
  ({ network }) => hasRounds(network) || 'This run has no gossip rounds.',
)
const showOverview = bindTableMode('overview', "Return to the table's overview", () => true)
const showNodes = bindTableMode('nodes', 'Show the state of the nodes, with a row for each', (viewer) => {
  if (!hasReplicaState(viewer.network)) return 'This run has no replica state.'
  return (
    hasValueRows(viewer.network) ||
    getEvidenceKind(viewer) !== 'replicas' ||
    'The overview already shows this.'
  )
})

/** The arrow keys always move between rows, and `v` between columns. */
const valueRowKeys = new Map<KeyBinding, KeyBinding>([
  [selectNode, bindPair('move', 'value', { label: 'row' })],
  [nextValue, bind('nextValue', { kind: 'node', by: 1 }, 'Select the next node', { label: 'node' })],
])

const skipPreview = bind('open', 'skip-preview', 'Skip the playback', {
  label: ({ run }) =>
    run?.smallest?.trace.plan.shrunkFrom ? 'skip to a smaller run that fails the same way' : 'skip playback',
})

const showRerun = bindAction('show-rerun', 'Show the rerun: how your edit changed the failing run', {
  label: 'rerun',
  enabled: ({ run }) => run?.rerun?.isChangedRerun || 'No failing run has changed since the last grading.',
})

function listSeekActions(run: RunState | undefined): KeyBinding[] {
  const steps = run?.viewer?.explanation?.steps ?? []
  return [
    bindAction({ kind: 'clock', to: 'first' }, 'Go to the start of the run', { enabled: hasViewer }),
    bindAction({ kind: 'clock', to: 'last' }, 'Go to the end of the run', { enabled: hasViewer }),
    bindAction('go-to-violation', 'Go to the step that shows the bug', { enabled: showsFailure }),
    ...steps.map((_, step) => bindAction({ kind: 'go-to-step', step }, `Go to step ${step + 1}`)),
  ]
}

const runActions = [
  bindAction({ kind: 'cycle-run', by: 1 }, 'Show the next run', { enabled: hasViewer }),
  bindAction({ kind: 'cycle-run', by: -1 }, 'Show the previous run', { enabled: hasViewer }),
]

const tabKeys: Record<RunTab, KeyBinding[]> = {
  Debrief: scrolling,
  Why: [stepClock, play, openDetails, showStepCode, scrollRows, scrollPages],
  Table: [
    play,
    showOverview,
    showRounds,
    selectNode,
    nextValue,
    stepClock,
    openDetails,
    showNodes,
    scrollPages,
  ],
  Network: [stepClock, play, selectNode, nextValue, openDetails, scrollPages],
  Messages: [
    selectMessage,
    openDetails,
    toggleFilter,
    showMessageCode,
    stepClock,
    play,
    nextValue,
    scrollPages,
  ],
  Code: [...codeKeys, play, scrollPages],
  Logs: [stepClock, play, openDetails, scrollRows, scrollPages],
  Checks: scrolling,
}

/** Bindings are in footer order. */
export function getRunKeymap(state: AppState): Keymap {
  const { run } = state
  const bindings = run && isProblemRun(run) ? listProblemKeys(run) : listGradingKeys(state)
  if (run?.preview) {
    // The other keys still work, but they act on a screen that isn't visible yet.
    const hidden = bindings
      .filter(({ meaning }) => meaning !== 'open' && meaning !== 'ends')
      .map((binding) => ({ ...binding, label: '' }))
    return { bindings: [skipPreview, ...hidden, ...appKeys] }
  }
  const shown =
    run && showsValueRows(run) ? bindings.map((binding) => valueRowKeys.get(binding) ?? binding) : bindings
  return { bindings: [...shown, ...appKeys] }
}

function showsValueRows(run: RunState): boolean {
  const { viewer, tableMode } = run
  if (viewer === undefined || getActiveTab(run) !== 'Table' || tableMode !== 'overview') return false
  return (
    hasReplicaState(viewer.network) && hasValueRows(viewer.network) && getEvidenceKind(viewer) === 'replicas'
  )
}

/** The problem isn't a run of this task's program, so there's no code, diagnosis or other run to go to. */
function listProblemKeys(run: RunState): KeyBinding[] {
  if (run.overlay) return [closeOverlay, stepClock, ...scrolling]
  const own = tabKeys[getActiveTab(run)].filter((key) => key !== showStepCode && key !== showMessageCode)
  return [back, switchTab, ...own, ...listSeekActions(run)]
}

function listGradingKeys(state: AppState): KeyBinding[] {
  const { run, task } = state
  // A run from the learner's own test has no task.
  const ifTask = (...bindings: KeyBinding[]) => (task ? bindings : [])
  if (run?.overlay)
    return [
      closeOverlay,
      ...(run.overlay.kind === 'details' ? [stepClock, ...ifTask(playFromHere)] : []),
      ...ifTask(nextTask, edit, grade),
      ...scrolling,
    ]
  const tab = run ? getActiveTab(run) : 'Why'
  const isPassed = hasPassed(state) === true
  // A screen has at most 20 keys, so those that are about the result are bound only on the tabs that show it.
  const showsResult = tab === 'Debrief' || tab === 'Why' || tab === 'Checks'
  const keyIf = (hasKey: boolean, binding: KeyBinding) => (hasKey ? binding : withoutKey(binding))
  const hasEnding = getDebrief(run)?.completesTrack === true
  const findings = getDebrief(run)?.findings
  const hasDemo = findings?.kind === 'measured' && findings.demo === 'lost-write'
  const hasChallenge = getDebrief(run)?.challenge !== undefined
  const comparison = keyIf(tab === 'Debrief', { ...showEnding, enabled: hasPassed })
  const failure = keyIf(showsResult || !isPassed, nextFailure)
  const primary = isPassed ? [nextTask, showSolution] : [edit, hint, keyIf(showsResult, explain)]
  // The other tabs need an 80-column footer for their own keys.
  const leading = showsResult ? primary : primary.slice(0, 1)
  return [
    ...(hasEnding ? ifTask(comparison) : []),
    ...ifTask(...leading),
    ...(hasChallenge ? ifTask(keyIf(tab === 'Debrief', startChallenge)) : []),
    ...(state.example ? [back] : []),
    switchTab,
    ...(showsResult
      ? [...ifTask(showRerun), failure, ...tabKeys[tab]]
      : [...tabKeys[tab], ...ifTask(showRerun), failure]),
    ...ifTask(
      back,
      ...primary.slice(leading.length),
      keyIf(tab === 'Debrief', question),
      ...(hasDemo ? [keyIf(tab === 'Debrief', showLostWrite)] : []),
      ...(hasEnding ? [] : [comparison]),
      ...(isPassed ? [edit, hint] : [showSolution]),
      grade,
      keyIf(!(hasDemo || hasChallenge) || tab !== 'Debrief', playFromHere),
      concepts,
      watch,
    ),
    // The debrief doesn't show a run.
    ...(tab === 'Debrief' ? [] : [...listSeekActions(run), ...runActions]),
  ]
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
