import type { InterviewQuestion } from '../../../course/study/interview.ts'
import type { Task } from '../../../course/track/task.ts'
import type { Symbols } from '../../../render/format/symbols.ts'
import type { PlainGossip } from '../../../rules/grader/grader.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { AppAction } from '../store/reduce.ts'
import type { ShippedExample, StudyTexts } from '../store/services.ts'
import type { AppStore, ScrollCommand } from '../store/store.ts'
import { type KeyMeaning, type KeyName, keyTable, moveAliases } from './key-table.ts'

export type Intent = AppAction | ServiceCall | SessionCommand | ScreenRequest

/** A screen's own command, for work that a reducer can't do. */
type ServiceCall = { kind: string; perform(store: AppStore): unknown }

/** A command carries everything that it acts on, so the session has no precondition of its own that could fail. */
type SessionCommand =
  | ScrollCommand
  | { kind: 'back' | 'quit' }
  | { kind: 'grade'; task: Task }
  /** Opens the task, and presses the key there. */
  | { kind: 'press-on-task'; task: Task; key: KeyName }
  | { kind: 'edit'; file: string; line?: number | undefined }
  | { kind: 'example'; example: ShippedExample }
  /** Closes the action list first. */
  | { kind: 'run-action'; binding: KeyBinding }

/** Navigation has loops, and imports can't. A screen that can't import its destination sends one of these, like a link. */
export type ScreenRequest =
  | { kind: 'help' | 'actions' | 'last-result' | 'calculator' }
  | { kind: 'open-task'; task: Task }
  /** `isReference` plays our solution even if the learner has started the task. */
  | { kind: 'open-table'; task: Task; isReference?: boolean }
  | { kind: 'hint'; level: number; reveals: boolean }
  /** If a task is open, shows only the material about it. */
  | { kind: 'study'; tab: keyof StudyTexts }
  | { kind: 'open-comparison'; slug: string }
  | { kind: 'practice'; questions: InterviewQuestion[] }
  | { kind: 'playground'; task: Task; run?: { trace: Trace; at: number } | undefined }
  | { kind: 'challenge'; task: Task; slug?: string | undefined; ownFile?: string | undefined }
  /** Selects the task's first challenge, if it has one. */
  | { kind: 'challenge-list'; task: Task | undefined }
  | ({ kind: 'open-gossip' } & PlainGossip)

/** One row of a screen's keymap. The footer, the help, the action list and the key handler all read these rows. */
export type KeyBinding = {
  /** A binding without a meaning has no key, and is reached through the action list. */
  meaning?: KeyMeaning | undefined
  /** A short name. The footer shows it, and typing it in the action list selects this binding. */
  label?: string | undefined
  /** Where the label appears. Defaults to the footer. */
  place?: 'above-footer' | 'hidden'
  /** Keeps the label in a footer that has no room for every key. */
  isPinned?: boolean
  /** The row in the action list, without a final period. */
  description?: string
  /** The row in the help, if the key table's doesn't describe this screen. */
  help?: string | undefined
  /** Use a function if the intent depends on which key was pressed. */
  intent: Intent | ((key: KeyName) => Intent)
  /** An unavailable binding leaves the footer. Its intent is a notice that gives the reason. */
  isUnavailable?: boolean
  /** While the page continues below the window, the key scrolls down instead. */
  scrollsFirst?: boolean
}

export type Keymap = {
  bindings: KeyBinding[]
  /** Handles unbound characters and pasted text, for text fields. */
  typed?(text: string): Intent
  /** Starts the footer if the next step has no key. */
  instruction?: string | undefined
}

export type IntentSpec = 'back' | 'quit' | KeyBinding['intent'] | Unavailable
export type Unavailable = { kind: 'unavailable'; reason: string }

/** Takes the place of an intent that can't be carried out now. An empty reason shows no notice. */
export const unavailable = (reason: string): Unavailable => ({ kind: 'unavailable', reason })

export function bind(meaning: KeyMeaning, spec: IntentSpec, description: string, label?: string): KeyBinding {
  return { ...bindAction(spec, description, label), meaning }
}

/** Adds a row to the action list, without a key. */
export function bindAction(spec: IntentSpec, description: string, label?: string): KeyBinding {
  if (typeof spec === 'string') return { intent: { kind: spec }, description, label }
  if (typeof spec === 'function' || !('reason' in spec)) return { intent: spec, description, label }
  return { intent: { kind: 'notice', text: spec.reason }, isUnavailable: true, description, label }
}

/** Binds a pair of keys to a step backward and a step forward. `toIntent` gets -1 or 1. */
export function bindPair(
  meaning: 'tab' | 'move' | 'step' | 'page' | 'ends',
  toIntent: (by: 1 | -1) => Intent,
  label?: string,
): KeyBinding {
  return { meaning, intent: (key) => toIntent(key === keyTable[meaning].keys[0] ? -1 : 1), label }
}

/** Makes a binding unavailable if there's a reason. */
export function unless(reason: string | false | undefined, binding: KeyBinding): KeyBinding {
  if (reason === false || reason === undefined) return binding
  return { ...binding, intent: { kind: 'notice', text: reason }, isUnavailable: true }
}

export function getUnavailableReason({ isUnavailable, intent }: KeyBinding): string | undefined {
  return isUnavailable && 'text' in intent ? intent.text : undefined
}

export const hide = (binding: KeyBinding): KeyBinding => ({ ...binding, place: 'hidden' })

export const withHelp = (help: string, binding: KeyBinding): KeyBinding => ({ ...binding, help })

export const withoutKey = (binding: KeyBinding): KeyBinding => hide({ ...binding, meaning: undefined })

export const getKeys = ({ meaning }: KeyBinding): KeyName[] => (meaning ? keyTable[meaning].keys : [])

/** Turns j and k into arrows. A text field needs them as letters. */
export function resolveAlias({ bindings }: Keymap, key: KeyName): KeyName {
  const isTextField = bindings.some(({ meaning }) => meaning === 'editText')
  return isTextField ? key : (moveAliases.get(key) ?? key)
}

export function findBinding({ bindings }: Keymap, key: KeyName): KeyBinding | undefined {
  return bindings.find((binding) => getKeys(binding).includes(key))
}

/** The bindings that the footer, or the row above it, offers. */
export function listOffered({ bindings }: Keymap, place?: 'above-footer'): KeyBinding[] {
  return bindings.filter((binding) => binding.label && binding.place === place && !binding.isUnavailable)
}

const keyLabels = { 'page-up': 'PgUp', 'page-down': 'PgDn', home: 'Home', end: 'End' }

export function formatKeys(keys: KeyName[], { arrows }: Symbols): string {
  const names: Record<KeyName, string> = { ...arrows, ...keyLabels }
  return keys.map((key) => (Object.hasOwn(names, key) ? names[key] : key)).join(' ')
}
