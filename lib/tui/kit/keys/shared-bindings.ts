import { formatNumber } from '../../../common/format.ts'
import type { Task } from '../../../course/track/task.ts'
import type { PlaybackAction } from '../../../render/viewer/playback.ts'
import type { AppState } from '../store/state.ts'
import { type EditableText, editText, insertText } from './edit-text.ts'
import type { KeyName } from './key-table.ts'
import {
  bind,
  bindAction,
  bindPair,
  hide,
  type Intent,
  type KeyBinding,
  type Keymap,
  unless,
} from './keymap.ts'

const pin = (binding: KeyBinding): KeyBinding => ({ ...binding, isPinned: true })

export const openActions = pin(bind('actions', { kind: 'actions' }, 'Search all actions', 'actions'))

export const appKeys = [
  bind('quit', 'quit', 'Quit the workbench', 'quit'),
  openActions,
  bind('help', { kind: 'help' }, 'Show the keys and symbols', 'help'),
]

/** A screen with nothing under it has no way back, so its footer must show how to quit. */
export const rootKeys = appKeys.map(pin)

export const openInterview = bind(
  'study',
  { kind: 'study', tab: 'interview' },
  'Study interview questions',
  'interview',
)

export const openMistakes = bind(
  'mistakes',
  { kind: 'study', tab: 'mistakes' },
  'Study common mistakes',
  'mistakes',
)

export const openCalculator = bind('fanout', { kind: 'calculator' }, 'Open the fanout calculator', 'fanout')

export const openComparisons = bind(
  'compare',
  { kind: 'study', tab: 'comparisons' },
  'Compare designs: comparisons of ours, and of your own',
  'compare',
)

export const scrollRows = bindPair('move', (rows) => ({ kind: 'scroll', rows }))
export const scrollPages = bindPair('page', (pages) => ({ kind: 'scroll', pages }))
export const scrolling = [
  scrollRows,
  scrollPages,
  bindPair('ends', (by) => ({ kind: 'scroll', rows: by * Infinity })),
]

export const back = bind('back', 'back', 'Go back', 'back')

export const playbackDisabledReason =
  'Playback is off for screen readers. Step with the left and right arrows.'

/** The keys of every screen that plays a run. Each screen chooses their places in its footer. */
export function bindPlayback(
  { isPlaying }: { isPlaying: boolean },
  send: (action: PlaybackAction) => Intent,
  { isScreenReader }: AppState,
) {
  const toStart = send({ kind: 'seek', to: 'start' })
  const toEnd = send({ kind: 'seek', to: 'end' })
  return {
    play: unless(
      isScreenReader && playbackDisabledReason,
      bind('play', send({ kind: 'toggle-play' }), 'Play or pause the run', isPlaying ? 'pause' : 'play'),
    ),
    step: bindPair('step', (by) => send({ kind: 'step', by }), 'step'),
    seeking: [
      bindPair('ends', (by) => (by === 1 ? toEnd : toStart)),
      bindAction(toStart, 'Go to the start of the run'),
      bindAction(toEnd, 'Go to the end of the run'),
    ],
  }
}

const itemsPerPage = 9

/** Moves a list's selection. */
export function bindSelection(move: (by: number) => Intent): KeyBinding[] {
  return [
    bindPair('move', move),
    bindPair('page', (by) => move(by * itemsPerPage)),
    bindPair('ends', (by) => move(by * Infinity)),
  ]
}

export type TextFieldKeymap = Required<Pick<Keymap, 'bindings' | 'typed'>>

/** Every key searches or parses the whole text, so a huge paste would slow the UI down. */
const maxTextLength = 10_000

/** The keymap of a text field that has focus. A screen that binds the left and right arrows moves the cursor itself. */
export function bindTextField(
  field: EditableText,
  setField: (field: EditableText) => Intent,
  screenBindings: KeyBinding[],
): TextFieldKeymap {
  // Home and End move a list's selection only until there's text to move in.
  const kept = screenBindings.filter(({ meaning }) => meaning !== 'ends' || field.text === '')
  const editing = (['editText', 'step', 'ends'] as const)
    .filter((meaning) => !kept.some((binding) => binding.meaning === meaning))
    .map((meaning) => ({ meaning, intent: (key: KeyName) => setField(editText(field, key)) }))
  return {
    bindings: [...kept, ...editing],
    typed: (text) =>
      field.text.length + text.length > maxTextLength
        ? {
            kind: 'notice',
            text: `That's too long. A field holds ${formatNumber(maxTextLength)} characters.`,
          }
        : setField(insertText(field, text)),
  }
}

export const bindTable = (task: Task) =>
  bind('watch', { kind: 'open-table', task }, "Watch the propagation table of the task's example", 'table')

export const bindPlayground = (task: Task) =>
  bind(
    'playground',
    { kind: 'playground', task },
    'Open the playground: a live cluster with faults',
    'playground',
  )

export const bindChallenge = (task: Task, slug?: string) =>
  bind('challenge', { kind: 'challenge', task, slug }, 'Try a challenge: make the program fail', 'challenge')

export const bindChallengeList = (task: Task | undefined) =>
  bind(
    'challenge',
    { kind: 'challenge-list', task },
    'List the challenges, in which you break programs',
    'challenges',
  )

export const editDescription = 'Edit your program, then grade any changes'
export const gradeDescription = 'Grade your program'
export const hintDescription = 'Show hints, failed checks first'

/** The keys of a task that is selected, but not open. */
export function listClosedTaskBindings(task: Task, { editorError }: AppState): KeyBinding[] {
  const pressOnTask = (key: KeyName): Intent => ({ kind: 'press-on-task', task, key })
  return [
    bindTable(task),
    unless(editorError, bind('edit', pressOnTask('e'), editDescription, 'edit')),
    bind('grade', pressOnTask('g'), gradeDescription, 'grade'),
    bind('hint', pressOnTask('h'), hintDescription, 'hint'),
    hide(bind('language', pressOnTask('L'), 'Switch the language between TypeScript and Go')),
  ]
}
