import { dirname, resolve } from 'node:path'
import { hasRounds } from '../../../analysis/propagation/gossip-rounds.ts'
import { hasReplicaState } from '../../../analysis/propagation/network-view.ts'
import { hasItemRows } from '../../../analysis/table/build-frame.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import {
  bind,
  bindAction,
  bindPair,
  hide,
  type KeyBinding,
  type Keymap,
  unless,
  withoutKey,
} from '../../kit/keys/keymap.ts'
import {
  appKeys,
  back,
  playbackDisabledReason,
  scrolling,
  scrollPages,
  scrollRows,
} from '../../kit/keys/shared-bindings.ts'
import { type AppState, findScreen } from '../../kit/store/state.ts'
import { bindEnding } from '../ending/keys.ts'
import { bindLostWrite } from '../lww/keys.ts'
import { openStepper } from '../stepper/state.ts'
import { bindChallenge, bindEdit, bindGrade, bindHint, bindNextTask, bindWatch } from '../task/bindings.ts'
import type { TaskState } from '../task/state.ts'
import { listRunsToExplain } from './failures.ts'
import { showsGrading } from './preview.ts'
import { getActiveTab, getDebrief, getReport, isProblemRun, listTabs, type RunState } from './state.ts'
import { toRun } from './why-state.ts'

const hasPassed = (run: RunState | undefined) => getReport(run)?.verdict === 'passed'

/** Bindings are in footer order. `task` is set if the run is a grading of the learner's program. */
export function getRunKeymap(run: RunState, state: AppState, task?: TaskState): Keymap {
  const bindings = run.overlay ? listOverlayKeys(run, state, task) : listRunKeys(run, state, task)
  if (!showsGrading(run)) return { bindings: [...bindings, ...appKeys] }
  const label = run.viewer?.focus
    ? 'see why'
    : run.outcome.kind === 'running'
      ? 'look at a run'
      : 'see the result'
  const skip = unless(describeMissingViewer(run), bind('open', 'skip-preview', 'Skip the playback', label))
  // The other keys still work, but they act on a screen that isn't visible yet.
  const hidden = bindings
    .filter(({ meaning }) => meaning !== 'open' && meaning !== 'ends')
    .map((binding) =>
      binding === back && run.outcome.kind === 'running' ? { ...back, label: 'stop' } : hide(binding),
    )
  return { bindings: [skip, ...hidden, ...appKeys] }
}

const stepClock = bindPair('step', 'step', 'step')

function listOverlayKeys(run: RunState, state: AppState, task: TaskState | undefined): KeyBinding[] {
  const close = bind('back', { kind: 'run-overlay', overlay: undefined }, 'Return to the run', 'close')
  const own = task
    ? [bindPlayFromHere(task, run), bindNextTask(task, state), bindEdit(task, state), bindGrade(task)]
    : []
  return [close, stepClock, ...own, ...scrolling]
}

function listRunKeys(run: RunState, state: AppState, task: TaskState | undefined): KeyBinding[] {
  const tab = getActiveTab(run)
  const isPassed = hasPassed(run)
  const withViewer = (binding: KeyBinding) => unless(describeMissingViewer(run), binding)
  const switchTab = withViewer(
    unless(listTabs(run).length === 1 && 'This run has no other view.', bindPair('tab', 'cycle-tab', 'view')),
  )
  const tabKeys = run.viewer ? listTabKeys(run, run.viewer, state) : scrolling
  // The debrief doesn't show a run.
  const seeking = tab === 'Debrief' ? [] : listSeekActions(run).map(withViewer)
  if (isProblemRun(run)) return [back, switchTab, ...tabKeys, ...seeking]
  // A screen has at most 20 keys, so those that are about the result are bound only on the tabs that show it.
  const showsResult = tab === 'Debrief' || tab === 'Why' || tab === 'Checks'
  const keyIf = (hasKey: boolean, binding: KeyBinding) => (hasKey ? binding : withoutKey(binding))
  const failure = keyIf(showsResult || !isPassed, bindNextFailure(run))
  if (!task)
    return [
      ...(state.stack.length > 1 ? [back] : []),
      switchTab,
      ...(showsResult ? [failure, ...tabKeys] : [...tabKeys, failure]),
      ...seeking,
    ]

  const debrief = getDebrief(run)
  const hasDemo = debrief?.findings.kind === 'measured' && debrief.findings.demo === 'lost-write'
  const unlessRunning = run.outcome.kind === 'running' && 'The program is still being graded.'
  const unlessPassed = !isPassed && 'Pass this task first.'
  const comparison = keyIf(tab === 'Debrief', unless(unlessPassed, bindEnding(state)))
  const solution = unless(
    unlessPassed,
    bindAction(
      { kind: 'solution', task: task.task },
      'Compare your program with the reference solution',
      'solution',
    ),
  )
  const cause = unless(
    !getReport(run)?.mistakes.length && 'No known mistake was detected.',
    bind('study', { kind: 'study', tab: 'mistakes', task }, 'Read about the likely cause', 'study'),
  )
  const question = bind(
    'study',
    { kind: 'study', tab: 'interview', task },
    'Answer an interview question',
    'question',
  )
  const rerun = unless(
    !run.rerun?.isChangedRerun && 'No failing run has changed since the last grading.',
    bindAction('show-rerun', 'Show the rerun: how your edit changed the failing run', 'rerun'),
  )
  const fixing = [bindEdit(task, state, findShownLine(run, task)), bindHint(task)]
  const primary = isPassed ? [bindNextTask(task, state), solution] : [...fixing, keyIf(showsResult, cause)]
  // An 80-column footer must have room for the tab's own keys, and for the key that switches tabs.
  const hasEvents = tab === 'Why' && run.why !== undefined
  const leading = primary.slice(0, hasEvents ? 2 : showsResult ? primary.length : 1)
  return [
    ...(debrief?.completesTrack ? [comparison] : []),
    ...(hasEvents ? tabKeys : []),
    ...leading,
    ...(debrief?.challenge ? [keyIf(tab === 'Debrief', bindChallenge(task.task))] : []),
    switchTab,
    ...(showsResult ? [rerun, failure, ...(hasEvents ? [] : tabKeys)] : [...tabKeys, rerun, failure]),
    back,
    ...primary.slice(leading.length),
    keyIf(tab === 'Debrief', unless(unlessRunning, question)),
    ...(hasDemo ? [keyIf(tab === 'Debrief', bindLostWrite(state))] : []),
    ...(debrief?.completesTrack ? [] : [comparison]),
    ...(isPassed ? fixing : [solution]),
    bindGrade(task),
    keyIf(!(hasDemo || debrief?.challenge) || tab !== 'Debrief', bindPlayFromHere(task, run)),
    unless(
      unlessRunning,
      bindAction({ kind: 'study', tab: 'concepts', task }, "Look up this task's concepts"),
    ),
    bindWatch(task),
    ...seeking,
  ]
}

function listTabKeys(run: RunState, viewer: RunViewerState, state: AppState): KeyBinding[] {
  const { network } = viewer
  const { isScreenReader } = state
  const play = unless(
    isScreenReader && playbackDisabledReason,
    bind('play', 'play', 'Play or pause the run', viewer.isPlaying ? 'pause' : 'play'),
  )
  const stepThrough = bindStepper(run, viewer, state)
  const details = bindAction(
    { kind: 'run-overlay', overlay: 'details' },
    "Show the selected node's state",
    'node state',
  )
  const selectNode = unless(
    network.propagation.nodes.length === 1 && 'This run has only one node.',
    bindPair('move', 'node', 'node'),
  )
  const subjects = viewer.chart ? network.propagation.nodes : network.propagation.values
  const withValues = (binding: KeyBinding) =>
    unless(subjects.length <= 1 && 'This run has no other value.', binding)
  const nextValue = withValues(
    bind('nextValue', { kind: 'value', by: 1 }, 'Select the next value, or member in a chart', 'value'),
  )
  switch (getActiveTab(run)) {
    case 'Debrief':
    case 'Checks':
      return scrolling
    case 'Why': {
      if (run.why === undefined) return [stepThrough, ...scrolling]
      const hasOthers = run.why.explanation.events.length > 1
      return [
        unless(!hasOthers && 'This failure has only one event.', bindPair('move', 'why-select', 'event')),
        stepThrough,
      ]
    }
    case 'Table': {
      const bindMode = (mode: RunState['tableMode'], description: string, reason: string | false = false) =>
        unless(
          run.tableMode === mode ? 'The table already shows this.' : reason,
          bindAction({ kind: 'table-mode', mode }, description, mode),
        )
      const hasRows = run.tableMode === 'overview' && hasReplicaState(network) && hasItemRows(network)
      return [
        play,
        bindMode('overview', "Return to the table's overview"),
        bindMode(
          'rounds',
          'Show the gossip rounds in the table',
          !hasRounds(network) && 'This run has no gossip rounds.',
        ),
        // The arrow keys always move between rows, and `v` between columns.
        ...(hasRows
          ? [
              withValues(bindPair('move', 'value', 'row')),
              bind('nextValue', { kind: 'node', by: 1 }, 'Select the next node', 'node'),
            ]
          : [
              unless(
                run.tableMode === 'rounds' && hasRounds(network) && 'Type :overview to show the nodes.',
                selectNode,
              ),
              nextValue,
            ]),
        stepClock,
        stepThrough,
        hide(details),
        bindMode(
          'nodes',
          'Show a row for each node, with its traffic',
          !hasReplicaState(network) && 'This run has no replica state.',
        ),
        ...(viewer.chart && hasReplicaState(network) ? [bindMode('chart', "Show the task's chart")] : []),
        scrollPages,
      ]
    }
    case 'Network':
      return [stepClock, play, selectNode, nextValue, stepThrough, details, scrollPages]
    case 'Logs':
      return [stepClock, play, stepThrough, scrollRows, scrollPages]
  }
}

/** Opens on the code of Why's selected event, or else at the clock. */
function bindStepper(run: RunState, viewer: RunViewerState, state: AppState): KeyBinding {
  const tab = getActiveTab(run)
  const event = tab === 'Why' ? run.why?.explanation.events[run.why.selected] : undefined
  const position = event?.code ?? event ?? { at: viewer.at, node: viewer.node }
  const file = isProblemRun(run)
    ? undefined
    : (getReport(run)?.file ?? findScreen(state, 'run')?.example?.program ?? findScreen(state, 'task')?.file)
  const open = () =>
    ({
      kind: 'push',
      screen: {
        kind: 'stepper',
        ...openStepper(`${run.task} This run, event by event`, toRun(viewer), file, position),
      },
    }) as const
  return bind('open', open, 'Step through every message and line of this run', 'step through')
}

/** The top-ranked line of the code that Why shows. */
function findShownLine(run: RunState, { file }: TaskState) {
  const code = getActiveTab(run) === 'Why' ? run.why?.explanation.events[run.why.selected]?.code : undefined
  const line = code?.lines.find(({ rank }) => rank === 0)
  return line && { file: resolve(dirname(file), line.file), line: line.line }
}

function listSeekActions(run: RunState): KeyBinding[] {
  const hasClock = !['Why', 'Checks'].includes(getActiveTab(run))
  const clock = [
    bindAction({ kind: 'clock', to: 'first' }, 'Go to the start of the run'),
    bindAction({ kind: 'clock', to: 'last' }, 'Go to the end of the run'),
    unless(
      !run.viewer?.focus && 'Nothing failed in this run.',
      bindAction('go-to-violation', 'Go to the failure'),
    ),
  ]
  const otherRuns = [
    bindAction({ kind: 'cycle-run', by: 1 }, 'Show the next run'),
    bindAction({ kind: 'cycle-run', by: -1 }, 'Show the previous run'),
  ]
  return [...(hasClock ? clock : []), ...(run.completed.length > 1 ? otherRuns : [])]
}

function bindPlayFromHere({ task }: TaskState, run: RunState): KeyBinding {
  const point = run.viewer && { trace: run.viewer.network.trace, at: run.viewer.at }
  return unless(
    describeMissingViewer(run),
    bind(
      'playground',
      { kind: 'playground', task, run: point },
      'Open this run in the playground, at this time',
      'playground',
    ),
  )
}

function describeMissingViewer({ viewer, outcome }: RunState): string | false {
  return (
    !viewer && (outcome.kind === 'running' ? 'No run has finished yet.' : 'This result has no run to show.')
  )
}

function bindNextFailure(run: RunState): KeyBinding {
  const findings = listRunsToExplain(run)
  const isOnlyOneShown =
    findings.length === 1 && run.viewer?.focus && findings[0]?.trace === run.viewer.network.trace
  const noOther =
    run.plannedRuns === 0 ? 'Only this run was saved. Press g to grade again.' : 'Nothing else has failed.'
  return unless(
    findings.length === 0 ? 'Nothing has failed.' : isOnlyOneShown && noOther,
    bind(
      'nextFailure',
      { kind: 'cycle-failure', by: 1 },
      'Show the next failure or missed star',
      hasPassed(run) ? 'missed star' : 'failure',
    ),
  )
}
