import type { Symbols } from '../../format/symbols.ts'
import type { AppState } from '../state/app.ts'
import type { AppAction } from '../state/reduce.ts'
import { type KeyMeaning, type KeyName, keyTable } from './key-table.ts'

/** Either a plain reducer action, or a command that needs the session's services. */
export type Intent = SessionCommand | Exclude<AppAction, { kind: SessionCommand['kind'] }>

export type ScrollCommand = { kind: 'scroll'; rows?: number; pages?: number }

type SessionCommand =
  | ScrollCommand
  | { kind: 'open' | 'back' | 'quit' | 'grade' | 'hint' | 'hint-reveal' | 'edit' | 'watch' }
  /** Replaces an untouched stub with the learner's code for an earlier task. */
  | { kind: 'start-from' }
  | { kind: 'lww-play' | 'study' | 'example' | 'next-task' | 'solution' | 'compare' }
  | { kind: 'playground' | 'playground-save' }
  /** Closes the action list and runs its selection. */
  | { kind: 'run-action' }
  | { kind: 'challenge' }
  /** Opens the study material for the current task. */
  | { kind: 'read-about'; tab: 'interview' | 'mistakes' | 'concepts' }

export type KeyBinding = {
  /** A binding without a meaning has no key, and is reached through the action list. */
  meaning?: KeyMeaning | undefined
  /** The footer label. Without a key, it's what to type in the action list, so it must match `description`. */
  label?: string | ((state: AppState) => string)
  /** The row in the action list, without a final period. */
  description?: string
  /** Use a function if the intent depends on which key was pressed. */
  intent: Intent | ((key: KeyName) => Intent)
  /** Returns true, or the reason that the binding is disabled. An empty reason ignores the key silently. */
  enabled?(state: AppState): true | string
}

type BindingOptions = Pick<KeyBinding, 'label' | 'enabled'>

/** `typed` handles unbound characters, for text fields. */
export type Keymap = { bindings: KeyBinding[]; typed?(character: string): Intent }

/** An intent without a payload can be written as its kind alone. */
type BareKind<T = Intent> = T extends Intent ? (keyof T extends 'kind' ? T['kind'] : never) : never
type IntentSpec = BareKind | KeyBinding['intent']

export function bind(meaning: KeyMeaning, spec: IntentSpec, description: string, options?: BindingOptions) {
  return { ...bindAction(spec, description, options), meaning }
}

/** Adds a row to the action list, without a key. */
export function bindAction(spec: IntentSpec, description: string, options?: BindingOptions): KeyBinding {
  const intent = typeof spec === 'string' ? ({ kind: spec } as Intent) : spec
  return { intent, description, ...options }
}

export type StepKind = Extract<Intent, { by: number }>['kind']

/** Binds a pair of keys to a step backward and a step forward. `toIntent` gets -1 or 1. */
export function bindPair(
  meaning: 'tab' | 'move' | 'step' | 'page' | 'ends',
  toIntent: StepKind | ((by: 1 | -1) => Intent),
  options?: BindingOptions,
): KeyBinding {
  const intent = (key: KeyName) => {
    const by = key === keyTable[meaning].keys[0] ? -1 : 1
    return typeof toIntent === 'function' ? toIntent(by) : ({ kind: toIntent, by } as Intent)
  }
  return { meaning, intent, ...options }
}

export const withoutKey = (binding: KeyBinding): KeyBinding => ({ ...binding, meaning: undefined, label: '' })

export const getKeys = ({ meaning }: KeyBinding): KeyName[] => (meaning ? keyTable[meaning].keys : [])

export function findBinding({ bindings }: Keymap, key: KeyName): KeyBinding | undefined {
  return bindings.find((binding) => getKeys(binding).includes(key))
}

export function getDisabledReason({ enabled }: KeyBinding, state: AppState): string | undefined {
  const result = enabled?.(state) ?? true
  return result === true ? undefined : result
}

export type KeyHint = { binding: KeyBinding; label: string }

/** The labeled bindings that work in this state, in keymap order. */
export function listKeyHints({ bindings }: Keymap, state: AppState): KeyHint[] {
  return bindings.flatMap((binding) => {
    const label = typeof binding.label === 'function' ? binding.label(state) : binding.label
    return label && getDisabledReason(binding, state) === undefined ? { binding, label } : []
  })
}

const keyLabels = { 'page-up': 'PgUp', 'page-down': 'PgDn', home: 'Home', end: 'End' }

export function formatKeys(keys: KeyName[], { arrows }: Symbols): string {
  const names: Record<KeyName, string> = { ...arrows, ...keyLabels }
  return keys.map((key) => (Object.hasOwn(names, key) ? names[key] : key)).join(' ')
}
