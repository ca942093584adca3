import type { Task } from '../../../course/track/task.ts'
import type { Symbols } from '../../../render/format/symbols.ts'
import type { KnownMistake } from '../../../rules/grader/known-mistakes.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { PlayState } from '../../screens/playground/state.ts'
import type { StudyTab } from '../../screens/study/items.ts'
import type { TaskState } from '../../screens/task/state.ts'
import type { AppAction } from '../store/reduce.ts'
import { type KeyMeaning, type KeyName, keyTable } from './key-table.ts'

/** Either a plain reducer action, or a command that needs the session's services. */
export type Intent = SessionCommand | Exclude<AppAction, { kind: SessionCommand['kind'] }>

export type ScrollCommand = { kind: 'scroll'; rows?: number; pages?: number }

/** A command carries everything that it acts on, so the session has no precondition of its own that could fail. */
type SessionCommand =
  | ScrollCommand
  | { kind: 'back' | 'quit' | 'lww-play' }
  | { kind: 'open-task' | 'edit-task' | 'grade' | 'solution'; task: Task }
  | { kind: 'edit'; file: string; line?: number | undefined }
  | { kind: 'watch'; isOn: boolean }
  /** Replaces an untouched stub with the learner's code for an earlier task. */
  | { kind: 'start-from'; task: Task }
  | { kind: 'hint'; task: TaskState; level: number; reveals: boolean }
  /** With a task, shows only the material about it. */
  | { kind: 'study'; tab: StudyTab; task?: TaskState }
  | { kind: 'example'; mistake: KnownMistake }
  | { kind: 'playground'; task: Task; run?: { trace: Trace; at: number } | undefined }
  | { kind: 'playground-save'; play: PlayState }
  | { kind: 'challenge'; task: Task; slug?: string | undefined; ownFile?: string | undefined }
  /** Selects the task's first challenge, if it has one. */
  | { kind: 'challenge-list'; task: Task | undefined }
  | { kind: 'repair'; task: Task; slug: string }
  /** Closes the action list first. */
  | { kind: 'run-action'; binding: KeyBinding }

/** One row of a screen's keymap. The footer, the help, the action list and the key handler all read these rows. */
export type KeyBinding = {
  /** A binding without a meaning has no key, and is reached through the action list. */
  meaning?: KeyMeaning | undefined
  /** A short name. The footer shows it, and typing it in the action list selects this binding. */
  label?: string | undefined
  /** Where the label appears. Defaults to the footer. */
  place?: 'above-footer' | 'hidden'
  /** The row in the action list, without a final period. */
  description?: string
  /** Use a function if the intent depends on which key was pressed. */
  intent: Intent | ((key: KeyName) => Intent)
  /** An unavailable binding leaves the footer. Its intent is a notice that gives the reason. */
  isUnavailable?: boolean
}

/** `typed` handles unbound characters, for text fields. */
export type Keymap = { bindings: KeyBinding[]; typed?(character: string): Intent }

/** An intent without a payload can be written as its kind alone. */
type BareKind<T = Intent> = T extends Intent ? (keyof T extends 'kind' ? T['kind'] : never) : never
type IntentSpec = BareKind | KeyBinding['intent'] | Unavailable
type Unavailable = { kind: 'unavailable'; reason: string }

/** Takes the place of an intent that can't be carried out now. An empty reason shows no notice. */
export const unavailable = (reason: string): Unavailable => ({ kind: 'unavailable', reason })

export function bind(meaning: KeyMeaning, spec: IntentSpec, description: string, label?: string): KeyBinding {
  return { ...bindAction(spec, description, label), meaning }
}

/** Adds a row to the action list, without a key. */
export function bindAction(spec: IntentSpec, description: string, label?: string): KeyBinding {
  if (typeof spec === 'string') return { intent: { kind: spec } as Intent, description, label }
  if (typeof spec === 'function' || spec.kind !== 'unavailable') return { intent: spec, description, label }
  return { intent: { kind: 'notice', text: spec.reason }, isUnavailable: true, description, label }
}

export type StepKind = Extract<Intent, { by: number }>['kind']

/** Binds a pair of keys to a step backward and a step forward. `toIntent` gets -1 or 1. */
export function bindPair(
  meaning: 'tab' | 'move' | 'step' | 'page' | 'ends',
  toIntent: StepKind | ((by: 1 | -1) => Intent),
  label?: string,
): KeyBinding {
  const intent = (key: KeyName) => {
    const by = key === keyTable[meaning].keys[0] ? -1 : 1
    return typeof toIntent === 'function' ? toIntent(by) : ({ kind: toIntent, by } as Intent)
  }
  return { meaning, intent, label }
}

/** Makes a binding unavailable if there's a reason. */
export function unless(reason: string | false | undefined, binding: KeyBinding): KeyBinding {
  if (reason === false || reason === undefined) return binding
  return { ...binding, intent: { kind: 'notice', text: reason }, isUnavailable: true }
}

export const hide = (binding: KeyBinding): KeyBinding => ({ ...binding, place: 'hidden' })

export const withoutKey = (binding: KeyBinding): KeyBinding => hide({ ...binding, meaning: undefined })

export const getKeys = ({ meaning }: KeyBinding): KeyName[] => (meaning ? keyTable[meaning].keys : [])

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
