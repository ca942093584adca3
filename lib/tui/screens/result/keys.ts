import { dirname, resolve } from 'node:path'
import { needsTuning } from '../../../demos/fanout/tuning.ts'
import { bind, bindAction, hide, type KeyBinding, type Keymap, unless } from '../../kit/keys/keymap.ts'
import { addNextStep, bindNextStep, noNextStep } from '../../kit/keys/next-step.ts'
import {
  back,
  bindChallenge,
  bindTable,
  openCalculator,
  openComparisons,
  openInterview,
} from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { openLostWrite } from '../lww/keys.ts'
import { bindRaceEdit, listRaceKeys } from '../races/keys.ts'
import { getCurrentViewer } from '../run/display.ts'
import { describeMissingViewer, getRunKeymap, hasPassed, type RunKeys } from '../run/keys.ts'
import { showsGrading } from '../run/preview.ts'
import { sendToRun } from '../run/slot.ts'
import { getActiveTab, getDebrief, getNameSlip, getReport, type RunState } from '../run/state.ts'
import { revealSolution } from '../solution/state.ts'
import { bindEdit, bindGrade, bindHint, bindLanguage, bindNextTask, bindPage } from '../task/bindings.ts'
import { getOpenTask, type TaskState, taskSlot } from '../task/state.ts'
import { trackSlot } from '../track/state.ts'
import { getGrading } from './state.ts'

export function getResultKeymap(state: AppState): Keymap {
  const task = getOpenTask(state)
  const run = getGrading(task)
  const keymap = getRunKeymap(run, state, {
    file: task.file,
    bindEdit: (latest, line) => bindEdit(getOpenTask(latest), latest, line),
    overlayKeys: [
      bindPlayFromHere(task, run),
      bindNextTask(task, state),
      bindEdit(task, state, findShownLine(run, task)),
      bindGrade(task),
      hide(bindLanguage(task)),
    ],
    arrange: (keys) => listResultKeys(run, state, task, keys),
  })
  return addNextStep(keymap, findNextStep(run, task, state))
}

/** After a failure or a missed star, the next step is an edit, so Enter is free to step through the run. */
function findNextStep(run: RunState, task: TaskState, state: AppState): KeyBinding | undefined {
  if (showsGrading(run) || run.overlay) return undefined
  if (getReport(run)?.isStub) return bindPage(task.page)
  if (getActiveTab(run) === 'Debrief') return bindStepAfterDebrief(task, state)
  if (run.viewer?.focus) return undefined
  if (run.outcome.kind === 'running') return noNextStep
  if (!hasPassed(run)) return undefined
  if (getDebrief(run))
    return bind('open', taskSlot.set({ run: { ...run, tab: 'Debrief' } }), 'Show the debrief', 'debrief')
  // `grade --all` and `--reporter` save their results without a debrief.
  return bind('open', { kind: 'grade', task: task.task }, 'Get a debrief, by grading again', 'get a debrief')
}

function bindStepAfterDebrief(task: TaskState, state: AppState): KeyBinding {
  if (getDebrief(task.run)?.completesTrack)
    return bindNextStep(openComparisons.intent, 'Finish the track by comparing your designs', 'finish')
  const nextTask = bindNextTask(task, state)
  if (nextTask.isUnavailable) return bindNextStep(trackSlot.reveal(), 'Return to the task list', 'task list')
  // The action list already has a row for `n`.
  return bindNextStep(nextTask.intent, '', nextTask.label)
}

/** The result screen's keys, most useful first, because the footer shows only as many as fit. */
function listResultKeys(run: RunState, state: AppState, task: TaskState, keys: RunKeys): KeyBinding[] {
  const { switchTab, tabKeys, failure, seeking, isVerdictTab } = keys
  const tab = getActiveTab(run)
  const isPassed = hasPassed(run)
  const debrief = getDebrief(run)
  const hasDemo = debrief?.findings.kind === 'measured' && debrief.findings.demo === 'lost-write'
  const solution = unless(
    !isPassed && 'Pass this task first.',
    bind('answer', revealSolution(task.task), 'Read our solution and the other designs', 'solution'),
  )
  const hasCause = Boolean(getReport(run)?.mistakes.length) && !getNameSlip(run)?.isCause
  const cause = bind('study', { kind: 'study', tab: 'mistakes' }, 'Read about the likely cause', 'study')
  const rerun = unless(
    !run.rerun?.isChangedRerun && 'No failing run has changed since the last grading.',
    bindAction(
      sendToRun({ kind: 'show-rerun' }),
      'Show the rerun: how your edit changed the failing run',
      'rerun',
    ),
  )
  const report = getReport(run)
  const tuning = report && needsTuning(report) ? [openCalculator] : []
  const shownLine = findShownLine(run, task)
  const edit = (!shownLine && bindRaceEdit(task, state)) || bindEdit(task, state, shownLine)
  const races = listRaceKeys(task, state)
  const fixing = [edit, ...tuning, bindHint(task)]
  // The debrief's own text offers this key.
  const nextTask = tab === 'Debrief' ? hide(bindNextTask(task, state)) : bindNextTask(task, state)
  const primary = isPassed ? [nextTask, ...races, solution] : [...fixing, ...(hasCause ? [cause] : [])]
  const challenge = debrief?.challenge && tab === 'Debrief' ? [bindChallenge(task.task)] : []

  /** An 80-column footer must have room for the tab's own keys, and for the key that switches tabs. */
  function listLeadingKeys(): KeyBinding[] {
    if (tab === 'Why' && run.why) {
      const play = tabKeys.filter(({ meaning }) => meaning === 'play')
      const browse = tabKeys.filter(({ meaning }) => meaning !== 'play')
      return [
        ...primary.slice(0, 2),
        ...browse,
        switchTab,
        ...play,
        rerun,
        failure,
        back,
        ...primary.slice(2),
      ]
    }
    if (isVerdictTab) return [...primary, ...challenge, switchTab, rerun, failure, ...tabKeys, back]
    return [...primary.slice(0, 1), switchTab, ...tabKeys, rerun, failure, back, ...primary.slice(1)]
  }

  return [
    ...listLeadingKeys(),
    ...(debrief ? [openInterview] : []),
    ...(hasDemo ? [openLostWrite] : []),
    ...(debrief ? [openComparisons] : []),
    ...(isPassed ? fixing : [solution, ...races]),
    bindGrade(task),
    hide(bindLanguage(task)),
    bindTable(task.task),
    bindPlayFromHere(task, run),
    ...seeking,
  ]
}

/** The key line of the code that Why shows. A type error comes first, until the learner selects another event. */
function findShownLine(run: RunState, { file }: TaskState) {
  const slip = getNameSlip(run)
  if (slip?.isCause && run.why?.selected === run.why?.explanation.opensOn) return slip
  const event = getActiveTab(run) === 'Why' ? run.why?.explanation.events[run.why.selected] : undefined
  const line = event?.calls?.[0]?.keyLine
  return line && { file: resolve(dirname(file), line.file), line: line.line }
}

function bindPlayFromHere({ task }: TaskState, run: RunState): KeyBinding {
  const viewer = getCurrentViewer(run)
  const point = viewer && { trace: viewer.network.trace, at: viewer.at }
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
