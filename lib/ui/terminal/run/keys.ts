import type { KeyBinding, Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, quit, scrolling, stillWhileSpoken } from '../keys/shared-bindings.ts'
import { askOrder } from '../order/keys.ts'
import type { AppState } from '../state.ts'
import { edit, grade, hint, reRun, watch } from '../task/keys.ts'
import { findingsOf } from './state.ts'

/** There has been a grading, so "again" is the word for both; the footer has no room to say it twice. */
const { label: _, ...gradeAgain } = grade

/** Where to go on from a result without leaving the screens. */
const goingOn: KeyBinding[] = [
  {
    keys: ['n'],
    label: 'next task',
    help: 'Open the next task',
    intent: { kind: 'next-task' },
    enabled: isPassed,
  },
  {
    keys: ['s'],
    label: 'solution',
    help: 'Compare your program with our solution',
    intent: { kind: 'solution' },
    enabled: (state) =>
      isPassed(state) === true || 'Our solution is shown once you have passed; h gives a hint until then.',
  },
  {
    keys: ['X'],
    label: 'explore',
    help: 'Try every schedule of a small cluster, for ten seconds',
    intent: { kind: 'explore' },
    enabled: (state) =>
      state.run?.outcome.kind === 'graded' && state.run.outcome.report.explorable
        ? true
        : isPassed(state) === true
          ? "This task's schedules can't be searched."
          : 'Schedules are searched once you have passed.',
  },
  {
    keys: ['x'],
    label: 'mistake',
    help: 'Read all about the mistake that was recognised',
    intent: { kind: 'read-about', shelf: 'mistakes' },
    enabled: ({ run }) =>
      (run?.outcome.kind === 'graded' && run.outcome.report.mistakes.length > 0) ||
      'No mistake was recognised by name.',
  },
  {
    keys: ['i'],
    label: 'question',
    help: 'See if you can explain it: an interview question about this task',
    intent: { kind: 'read-about', shelf: 'interview' },
    enabled: isOver,
  },
  {
    keys: ['c'],
    help: 'Look up the terms of this task',
    intent: { kind: 'read-about', shelf: 'concepts' },
    enabled: isOver,
  },
]

const panes: KeyBinding = {
  keys: ['tab'],
  label: 'more',
  help: 'Go on to what has no room beside the run: a node, the messages, the whole result',
  intent: { kind: 'pane' },
  enabled: hasRun,
}
const messages: KeyBinding = {
  keys: ['m'],
  label: 'messages',
  help: 'Show the messages alone, or the run again',
  intent: { kind: 'messages' },
  enabled: hasRun,
}
const whole: KeyBinding = {
  keys: ['enter'],
  label: 'whole message',
  help: 'Print the messages of this moment whole, or no longer',
  intent: { kind: 'whole' },
  enabled: hasRun,
}
const stepping: KeyBinding[] = [
  {
    keys: ['right'],
    label: 'step',
    help: 'Go to the next moment that matters',
    intent: { kind: 'step', by: 1 },
    enabled: hasRun,
  },
  { keys: ['left'], help: 'Go to the moment before', intent: { kind: 'step', by: -1 }, enabled: hasRun },
]

const choosing: KeyBinding[] = [
  {
    keys: ['1', '2', '3', '4', '5', '6', '7', '8', '9'],
    label: 'why',
    written: ({ run }) => {
      const steps = Math.min(9, run?.exhibit?.why?.steps.length ?? 0)
      return steps === 1 ? '1' : `1-${steps}`
    },
    help: 'Go to this step of why it fails',
    intent: (key) => ({ kind: 'tell', step: Number(key) - 1 }),
    enabled: ({ run }) =>
      (run?.exhibit?.why?.steps.length ?? 0) > 0 || 'There are no steps of why this run fails.',
  },
  {
    keys: [']'],
    label: (state) => (isPassed(state) === true ? 'star' : 'next failure'),
    help: 'Show the next failure: first each failed check, then all other runs that fail; after a pass, a missed star',
    intent: { kind: 'failure', by: 1 },
    enabled: hasFailures,
  },
  {
    keys: ['['],
    help: 'Show the failure before',
    intent: { kind: 'failure', by: -1 },
    enabled: hasFailures,
  },
]

const further: KeyBinding[] = [
  {
    keys: ['space'],
    label: 'play',
    help: 'Play the run, or stop it',
    intent: { kind: 'play' },
    enabled: (state) => (state.isScreenReader ? stillWhileSpoken : hasRun(state)),
  },
  {
    keys: ['v'],
    label: 'value',
    help: 'Follow the next value, or chart the next node',
    intent: { kind: 'value', by: 1 },
    enabled: hasRun,
  },
  { keys: ['V'], help: 'Follow the value before', intent: { kind: 'value', by: -1 }, enabled: hasRun },
  {
    keys: ['b'],
    label: 'break',
    help: 'Go to the moment from which it is wrong',
    intent: { kind: 'break' },
    enabled: hasFailure,
  },
  { keys: ['a'], help: 'Show all messages, or only those with the value', intent: { kind: 'all-messages' } },
  { keys: ['}'], help: 'Show the next run of the grading', intent: { kind: 'past-run', by: 1 } },
  { keys: ['{'], help: 'Show the run before', intent: { kind: 'past-run', by: -1 } },
  { keys: ['>'], help: 'Play twice as fast', intent: { kind: 'speed', by: 1 } },
  { keys: ['<'], help: 'Play half as fast', intent: { kind: 'speed', by: -1 } },
]

const backToTask: KeyBinding = { ...back, help: 'Go back to the task; while it is being graded, stop that' }

/** In the order in which they get a place in the footer: first what leads on, then what moves the picture. */
export const runKeys: Keymap = {
  bindings: [
    ...goingOn.slice(0, 3),
    ...stepping,
    panes,
    ...choosing.slice(0, 1),
    edit,
    ...choosing.slice(1),
    { ...reRun, label: 'again' },
    hint,
    ...goingOn.slice(3),
    messages,
    whole,
    backToTask,
    {
      keys: ['down'],
      label: 'node',
      help: 'Look at the next node',
      intent: { kind: 'node', by: 1 },
      enabled: hasRun,
    },
    { keys: ['up'], help: 'Look at the node before', intent: { kind: 'node', by: -1 }, enabled: hasRun },
    ...further,
    gradeAgain,
    quit,
    { keys: ['home'], help: 'Go to the beginning', intent: { kind: 'clock', to: 'first' } },
    { keys: ['end'], help: 'Go to the end', intent: { kind: 'clock', to: 'last' } },
    watch,
    { ...askOrder, help: 'Say of two events of this run which came first', enabled: hasRun },
    help,
    interrupt,
  ],
}

/** The same while there is something to scroll: the messages alone, or the whole result. */
export const readingKeys: Keymap = {
  bindings: [
    ...goingOn.slice(0, 3),
    panes,
    { ...reRun, label: 'again' },
    hint,
    edit,
    ...goingOn.slice(3),
    ...stepping,
    messages,
    whole,
    backToTask,
    ...choosing,
    ...further,
    gradeAgain,
    quit,
    watch,
    help,
    ...scrolling,
    interrupt,
  ],
}

/** The keys of a run that belongs to no task, such as a test's. */
export function withoutTask({ bindings }: Keymap): Keymap {
  const ofTasks = [...goingOn, edit, grade, reRun, hint, watch, back].map(({ intent }) => intent)
  return { bindings: bindings.filter(({ intent }) => !ofTasks.includes(intent)) }
}

function hasRun({ run }: AppState): true | string {
  if (run?.exhibit !== undefined) return true
  return run?.outcome.kind === 'running' ? 'No run is over yet.' : 'This result has no run to show.'
}

function hasFailure({ run }: AppState): true | string {
  return run?.exhibit?.why !== undefined || 'Nothing is wrong in this run.'
}

function hasFailures({ run }: AppState): true | string {
  const [first, second] = run === undefined ? [] : findingsOf(run)
  if (first === undefined) return 'Nothing has failed.'
  const { why, before } = run?.exhibit ?? {}
  // Beside what it was before, a failure has no room for all of its explanation.
  if (why === undefined || before !== undefined || second !== undefined) return true
  return run?.runs === 0
    ? 'Of an earlier grading only this run is kept; r shows them all.'
    : 'Nothing else has failed.'
}

function isOver({ run }: AppState): true | string {
  return run?.outcome.kind !== 'running' || 'The program is still being graded.'
}

function isPassed({ run }: AppState): true | string {
  const isSo = run?.outcome.kind === 'graded' && run.outcome.report.verdict === 'passed'
  return isSo || 'This task is not passed yet; the list of tasks has all others.'
}
