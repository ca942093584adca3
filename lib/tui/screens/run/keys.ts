import { findArrival } from '../../../analysis/explain/timeline.ts'
import type { HistoryRow } from '../../../analysis/history/history.ts'
import { hasReplicaState } from '../../../analysis/propagation/network-view.ts'
import { hasItemRows } from '../../../analysis/table/build-frame.ts'
import { buildViewerHistory } from '../../../render/pictures/history/viewer-history.ts'
import { hasHistory } from '../../../render/viewer/table-view.ts'
import { cycle, listItems } from '../../../render/viewer/viewer-actions.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import type { Report } from '../../../report/report.ts'
import { paneMargin } from '../../kit/components/pane.tsx'
import {
  bind,
  bindAction,
  bindPair,
  hide,
  type KeyBinding,
  type Keymap,
  unavailable,
  unless,
  withHelp,
} from '../../kit/keys/keymap.ts'
import { bindSkipToAnswer } from '../../kit/keys/next-step.ts'
import {
  appKeys,
  back,
  bindPlayback,
  playbackDisabledReason,
  scrolling,
  scrollPages,
  scrollRows,
} from '../../kit/keys/shared-bindings.ts'
import { toRun } from '../../kit/panes/to-run.ts'
import { listWhyKeys, listZoomedKeys } from '../../kit/panes/why.tsx'
import { type ExampleState, getCurrentRow, getViewer } from '../../kit/store/example-state.ts'
import type { AppState } from '../../kit/store/state.ts'
import type { AppStore } from '../../kit/store/store.ts'
import { openStepper, type StepperState, stepperSlot } from '../stepper/state.ts'
import { getShownExample } from './display.ts'
import { showMissedStar } from './effects.ts'
import { listFailingRuns } from './failures.ts'
import { showsGrading } from './preview.ts'
import { type RunScreenState, runSlot, sendToRun, setRun } from './slot.ts'
import { getActiveTab, getReport, isProblemRun, listPlaybackTabs, listTabs, type RunState } from './state.ts'

/** The bindings that every run has. `isVerdictTab` is false on the tabs that play the run. */
export type RunKeys = {
  switchTab: KeyBinding
  tabKeys: KeyBinding[]
  failure: KeyBinding
  seeking: KeyBinding[]
  isVerdictTab: boolean
}

/** What a grading of the learner's own program adds to a run's keys. */
type OwnKeys = Pick<StepperState, 'file' | 'bindEdit'> & {
  overlayKeys: KeyBinding[]
  arrange(keys: RunKeys): KeyBinding[]
}

export const hasPassed = (run: RunState | undefined) => getReport(run)?.verdict === 'passed'

/** Bindings are in footer order. */
export function getRunKeymap(run: RunState, state: AppState, own?: OwnKeys): Keymap {
  const bindings =
    run.overlay && run.viewer
      ? [
          closeOverlay,
          bindPlayback(run.viewer, sendToRun, state).step,
          ...(run.viewer.network.propagation.nodes.length === 1 ? [] : [nextNode]),
          ...(own?.overlayKeys ?? []),
          ...scrolling,
        ]
      : listRunKeys(run, state, own)
  if (!showsGrading(run)) return { bindings: [...bindings, ...appKeys] }
  const label = run.viewer?.focus ? 'see why' : 'look at a run'
  const skip = unless(
    describeMissingViewer(run),
    bind('open', sendToRun({ kind: 'skip-preview' }), 'Skip the playback', label),
  )
  // The other keys still work, but they act on a screen that isn't visible yet.
  const hidden = bindings
    .filter(({ meaning }) => meaning !== 'open' && meaning !== 'ends')
    .map((binding) => (binding === back ? { ...back, label: 'stop' } : hide(binding)))
  return { bindings: [skip, ...hidden, ...appKeys] }
}

/** The next step of a task's problem, which has an answer if the Idea opened it. */
export function findProblemStep({ run, answer, nextStep }: RunScreenState): KeyBinding | undefined {
  return answer && run.viewer?.isPlaying ? bindSkipToAnswer(sendToRun({ kind: 'seek', to: 'end' })) : nextStep
}

const nextNode = withHelp(
  'Select the next node',
  bind('nextValue', sendToRun({ kind: 'node', by: 1 }), 'Select the next node', 'node'),
)
const closeOverlay = bind('back', setRun({ overlay: undefined }), 'Return to the run', 'close')

function listRunKeys(run: RunState, state: AppState, own?: OwnKeys): KeyBinding[] {
  const tab = getActiveTab(run)
  if (tab === 'Why' && run.why?.isZoomed) return [...listZoomedKeys(sendToRun), ...(own?.overlayKeys ?? [])]
  const withViewer = (binding: KeyBinding) => unless(describeMissingViewer(run), binding)
  const switchTab = withViewer(
    unless(
      listTabs(run).length === 1 && 'This run has no other view.',
      bindPair('tab', (by) => sendToRun({ kind: 'cycle-tab', by }), 'view'),
    ),
  )
  const tabKeys = run.viewer ? listTabKeys(run, run.viewer, state, own) : scrolling
  // The debrief doesn't show a run.
  const seeking = tab === 'Debrief' ? [] : listSeekActions(run, state).map(withViewer)
  if (isProblemRun(run)) return [back, switchTab, ...tabKeys, ...seeking]
  const isVerdictTab = tab === 'Debrief' || tab === 'Why' || tab === 'Checks'
  const failure = isVerdictTab || !hasPassed(run) ? bindNextFailure(run) : hide(bindNextFailure(run))
  if (own) return own.arrange({ switchTab, tabKeys, failure, seeking, isVerdictTab })
  return [
    ...(state.stack.length > 1 ? [back] : []),
    switchTab,
    ...(isVerdictTab ? [failure, ...tabKeys] : [...tabKeys, failure]),
    ...seeking,
  ]
}

function listExampleKeys(
  run: RunState,
  { playback }: ExampleState,
  state: AppState,
  own?: OwnKeys,
): KeyBinding[] {
  const gradedRun = bindAction(setRun({ tableSource: 'viewer' }), 'Show a graded run', 'graded run')
  if (playback === undefined) return [gradedRun]
  const stepThrough = bindStepper(run, getViewer(playback), state, own)
  if (state.isScreenReader) return [gradedRun, stepThrough, ...scrolling]
  const { play, step, seeking } = bindPlayback(
    playback,
    (action) => sendToRun({ kind: 'example-playback', action }),
    state,
  )
  return [play, step, gradedRun, stepThrough, ...seeking, scrollRows, scrollPages]
}

const showExample = bindAction(setRun({ tableSource: 'example' }), "Show the task's example", 'example')

function listTabKeys(run: RunState, viewer: RunViewerState, state: AppState, own?: OwnKeys): KeyBinding[] {
  const example = getShownExample(run)
  if (example) return listExampleKeys(run, example, state, own)
  const { network } = viewer
  const { isScreenReader } = state
  const { play, step } = bindPlayback(viewer, sendToRun, state)
  const playFromStart = unless(
    isScreenReader
      ? playbackDisabledReason
      : listPlaybackTabs(run).length === 0 && 'This run has nothing to play.',
    bind('play', sendToRun({ kind: 'play-from-start' }), 'Play the run from its start', 'play'),
  )
  const stepThrough = bindStepper(run, viewer, state, own)
  const details = bindAction(setRun({ overlay: 'details' }), "Show the selected node's state", 'node state')
  const selectNode = unless(
    network.propagation.nodes.length === 1 && 'This run has only one node.',
    bindPair('move', (by) => sendToRun({ kind: 'node', by }), 'node'),
  )
  const kind = getActiveTab(run) === 'Table' ? 'item' : 'value'
  const values = kind === 'item' ? listItems(viewer) : network.propagation.values
  const subjects = viewer.chart ? network.propagation.nodes : values
  const withValues = (binding: KeyBinding) =>
    unless(subjects.length <= 1 && 'This run has no other value.', binding)
  const nextValue = withValues(
    bind('nextValue', sendToRun({ kind, by: 1 }), 'Select the next value, or member in a chart', 'value'),
  )
  function listTableKeys(): KeyBinding[] {
    const isOverview = run.tableMode === 'overview' && hasReplicaState(network)
    if (isOverview && hasHistory(viewer)) {
      const { rows, subject } = buildViewerHistory(viewer, state.size.columns - paneMargin)
      const times = rows.map(({ at }) => at)
      return [
        unless(
          times[0] === times.at(-1) && 'Every row of this table has the same time.',
          bindPair('step', (by) => sendToRun({ kind: 'step-row', by, times }), 'step'),
        ),
        unless(!subject && 'The table already shows every value.', nextValue),
        scrollRows,
      ]
    }
    // In a snapshot, the arrow keys always move between rows, and `v` between columns.
    if (!isOverview || !hasItemRows(network)) return [selectNode, nextValue, step]
    return [withValues(bindPair('move', (by) => sendToRun({ kind, by }), 'row')), nextNode, step]
  }
  switch (getActiveTab(run)) {
    case 'Debrief':
    case 'Checks':
      return [hide(playFromStart), ...scrolling]
    case 'Why':
      return run.why
        ? [...listWhyKeys(run.why, sendToRun), { ...stepThrough, label: 'step' }, playFromStart, scrollPages]
        : [stepThrough, playFromStart, ...scrolling]
    case 'Table': {
      const bindMode = (mode: RunState['tableMode'], description: string, reason: string | false = false) =>
        unless(
          run.tableMode === mode ? 'The table already shows this.' : reason,
          bindAction(setRun({ tab: 'Table', tableMode: mode }), description, mode),
        )
      return [
        play,
        bindMode('overview', "Return to the table's overview"),
        ...listTableKeys(),
        ...(run.example ? [showExample] : []),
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
      return [step, play, selectNode, nextValue, stepThrough, details, scrollPages]
    case 'Logs':
      return [step, play, stepThrough, scrollRows, scrollPages]
  }
}

/** Opens on Why's selected arrow or else its code, on the table's current row, or else at the clock. */
function bindStepper(run: RunState, viewer: RunViewerState, state: AppState, own?: OwnKeys): KeyBinding {
  const tab = getActiveTab(run)
  const event = tab === 'Why' ? run.why?.explanation.events[run.why.selected] : undefined
  const example = runSlot.find(state)?.example
  const programFile = getReport(run)?.file ?? example?.program ?? own?.file
  const file = isProblemRun(run) ? undefined : programFile
  const title = `${run.task} This run, event by event`
  function open() {
    const row = tab === 'Table' ? findCurrentRow(run, viewer, state) : undefined
    const source = toRun(viewer)
    const position = findArrival(event, source) ??
      event?.calls?.[0] ??
      event ?? { at: (row ?? viewer).at, node: viewer.node, eventId: row?.eventId }
    return stepperSlot.push({ ...openStepper(title, source, file, position), bindEdit: own?.bindEdit })
  }
  return bind('open', open, 'Step through every message and line of this run', 'step through')
}

/** A history's last revealed row. Rows of one instant appear together, and then the blamed one is current. */
function findCurrentRow(run: RunState, viewer: RunViewerState, { size }: AppState): HistoryRow | undefined {
  const playback = getShownExample(run)?.playback
  if (playback) return getCurrentRow(playback)
  if (run.tableMode !== 'overview' || !hasHistory(viewer)) return undefined
  const { rows } = buildViewerHistory(viewer, size.columns - paneMargin)
  const last = rows.findLast(({ at }) => at <= viewer.at)
  return rows.find(({ at, isBlamed }) => isBlamed && at === last?.at) ?? last
}

function listSeekActions(run: RunState, state: AppState): KeyBinding[] {
  const hasClock = !['Why', 'Checks'].includes(getActiveTab(run)) && !getShownExample(run)
  const clock = [
    ...(run.viewer ? bindPlayback(run.viewer, sendToRun, state).seeking : []),
    unless(
      !run.viewer?.focus && 'Nothing failed in this run.',
      bindAction(sendToRun({ kind: 'go-to-violation' }), 'Go to the failure'),
    ),
  ]
  const otherRuns = [
    bindAction(sendToRun({ kind: 'cycle-run', by: 1 }), 'Show the next run'),
    bindAction(sendToRun({ kind: 'cycle-run', by: -1 }), 'Show the previous run'),
  ]
  return [...(hasClock ? clock : []), ...(run.completed.length > 1 ? otherRuns : [])]
}

export function describeMissingViewer({ viewer, outcome }: RunState): string | false {
  return (
    !viewer && (outcome.kind === 'running' ? 'No run has finished yet.' : 'This result has no run to show.')
  )
}

function bindNextStar(report: Report, run: RunState): KeyBinding {
  const stars = report.checks.filter(({ status }) => status === 'failed')
  const shownId = getActiveTab(run) === 'Debrief' ? undefined : run.viewer?.focus?.check.id
  const next = cycle(
    stars,
    stars.find(({ id }) => id === shownId),
    1,
  )
  const intent = next
    ? { kind: 'explain-star', perform: (store: AppStore) => showMissedStar(report, next, store) }
    : unavailable('Nothing has failed.')
  return unless(
    next !== undefined && next.id === shownId && 'No other star was missed.',
    bind('nextFailure', intent, 'Show why the next star was missed', 'missed star'),
  )
}

function bindNextFailure(run: RunState): KeyBinding {
  const report = getReport(run)
  if (report?.verdict === 'passed') return bindNextStar(report, run)
  const findings = listFailingRuns(run)
  const isOnlyOneShown =
    findings.length === 1 && run.viewer?.focus && findings[0]?.trace === run.viewer.network.trace
  const noOther =
    run.plannedRuns === 0 ? 'Only this run was saved. Press g to grade again.' : 'Nothing else has failed.'
  return unless(
    findings.length === 0 ? 'Nothing has failed.' : isOnlyOneShown && noOther,
    bind('nextFailure', sendToRun({ kind: 'cycle-failure', by: 1 }), 'Show the next failure', 'failure'),
  )
}
