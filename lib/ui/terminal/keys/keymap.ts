import type { Symbols } from '../../text/symbols.ts'
import type { PlaygroundFormat } from '../play/services.ts'
import type { AppAction } from '../reduce.ts'
import type { AppState } from '../state.ts'

/** A key by name: "up", "enter", "esc", "space", "ctrl-c", or the character itself. */
export type KeyName = string

/** Either a plain reducer action, or a command that needs the session's services. */
export type Intent = SessionCommand | Exclude<AppAction, { kind: SessionCommand['kind'] }>

export type ScrollCommand = { kind: 'scroll'; rows?: number; pages?: number }

type SessionCommand =
  | ScrollCommand
  | { kind: 'open' | 'back' | 'quit' | 'grade' | 'explore' | 'hint' | 'hint-reveal' | 'edit' | 'watch' }
  /** Replaces an untouched stub with the learner's code for an earlier task. */
  | { kind: 'start-from' }
  | { kind: 'lww-play' | 'study' | 'study-task' | 'next-task' | 'solution' | 'compare' }
  | { kind: 'playground' }
  | { kind: 'playground-save'; format: PlaygroundFormat }
  /** Closes the playground's menu, then presses the key. */
  | { kind: 'playground-menu'; key: KeyName }
  /** Opens the study material for the current task. */
  | { kind: 'read-about'; tab: 'interview' | 'mistakes' | 'concepts' }

export type KeyBinding = {
  keys: KeyName[]
  /** The footer label. Bindings without one appear only in the help. */
  label?: string | ((state: AppState) => string)
  /** The keys to show in the footer. Defaults to the first of `keys`. */
  footerKeys?: KeyName[]
  /** The description in the help, without a final period. */
  help: string
  /** Use a function if the intent depends on which key was pressed. */
  intent: Intent | ((key: KeyName) => Intent)
  /** Returns true, or the reason that the key is disabled. An empty reason ignores the key silently. */
  enabled?(state: AppState): true | string
}

/** `typed` handles unbound characters, for text fields. */
export type Keymap = { bindings: KeyBinding[]; typed?(character: string): Intent }

/** An intent without a payload can be written as its kind alone. */
type BareKind<T = Intent> = T extends Intent ? (keyof T extends 'kind' ? T['kind'] : never) : never
type IntentSpec = BareKind | KeyBinding['intent']

/** `keys` is a space-separated list of key names. */
export function bind(keys: string, spec: IntentSpec, help: string, rest?: Partial<KeyBinding>): KeyBinding {
  const intent = typeof spec === 'string' ? ({ kind: spec } as Intent) : spec
  return { keys: keys.split(' '), intent, help, ...rest }
}

export type StepKind = Extract<Intent, { by: number }>['kind']

/** The keys alternate between one step backward and one forward, as in "left right h l". */
export function bindPair(keys: string, kind: StepKind, help: string, rest?: Partial<KeyBinding>) {
  const names = keys.split(' ')
  const intent = (key: KeyName) => ({ kind, by: names.indexOf(key) % 2 === 0 ? -1 : 1 }) as Intent
  return bind(keys, intent, help, { footerKeys: names.slice(0, 2), ...rest })
}

export function findBinding({ bindings }: Keymap, key: KeyName): KeyBinding | undefined {
  return bindings.find(({ keys }) => keys.includes(key))
}

export function getDisabledReason({ enabled }: KeyBinding, state: AppState): string | undefined {
  const result = enabled?.(state) ?? true
  return result === true ? undefined : result
}

export type KeyHint = { keys: string; label: string }

/** The labeled keys that work in this state, in keymap order, with the help key last. */
export function listKeyHints({ bindings }: Keymap, state: AppState, symbols: Symbols): KeyHint[] {
  return bindings
    .toSorted((a, b) => Number(isHelp(a)) - Number(isHelp(b)))
    .flatMap((binding) => {
      const label = typeof binding.label === 'function' ? binding.label(state) : binding.label
      if (!label || getDisabledReason(binding, state) !== undefined) return []
      return { keys: formatKeys(binding.footerKeys ?? binding.keys.slice(0, 1), symbols), label }
    })
}

function isHelp({ intent }: KeyBinding): boolean {
  return typeof intent !== 'function' && intent.kind === 'help'
}

const keyLabels = { 'page-up': 'PgUp', 'page-down': 'PgDn', home: 'Home', end: 'End' }

export function formatKeys(keys: KeyName[], { arrows }: Symbols): string {
  const names: Record<KeyName, string> = { ...arrows, ...keyLabels }
  return keys.map((key) => (Object.hasOwn(names, key) ? names[key] : key)).join(' ')
}
