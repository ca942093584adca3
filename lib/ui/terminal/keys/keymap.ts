import type { Symbols } from '../../text/symbols.ts'
import type { AppAction } from '../reduce.ts'
import type { AppState } from '../state.ts'
import type { Stride } from '../stride.ts'

/** A key by name: "up", "enter", "esc", "space", "ctrl-c", or the character itself. */
export type KeyName = string

/** What a key asks for: a change of the state as it is, or something that the session has to work out or to do. */
export type Intent = Request | Exclude<AppAction, { kind: Request['kind'] }>

type Request =
  | { kind: 'select' | 'scroll' | 'study-select'; by: Stride }
  | { kind: 'hint-reveal' | 'open' | 'back' | 'quit' }
  | { kind: 'grade' | 'explore' | 'hint' | 'edit' | 'watch' }
  /** Asks about the run that is looked at, or else about the last one. */
  | { kind: 'order' }
  | { kind: 'lww-play' | 'study' | 'study-task' | 'next-task' | 'solution' }
  /** Opens the study material at what this task is about. */
  | { kind: 'read-about'; shelf: 'interview' | 'mistakes' | 'concepts' }

/** A key of a screen, for the footer, the list of keys, and whoever presses it. */
export type KeyBinding = {
  keys: KeyName[]
  /** A word or two for the footer; absent on a key that only the list of keys shows. */
  label?: string | ((state: AppState) => string)
  /** The keys to show in the footer. Defaults to the first of `keys`. */
  footerKeys?: KeyName[]
  /** What it does, as a sentence without its full stop. */
  help: string
  /** Where several keys ask for different things, what each does. */
  intent: Intent | ((key: KeyName) => Intent)
  /** True, or why not, as a sentence. */
  enabled?(state: AppState): true | string
}

/** `typed` says what becomes of a character that is not in the list. */
export type Keymap = { bindings: KeyBinding[]; typed?(character: string): Intent }

export function bindingFor({ bindings }: Keymap, key: KeyName): KeyBinding | undefined {
  return bindings.find(({ keys }) => keys.includes(key))
}

/** Why a key does nothing at the moment; undefined when it does something. */
export function whyDisabled({ enabled }: KeyBinding, state: AppState): string | undefined {
  const answer = enabled?.(state) ?? true
  return answer === true ? undefined : answer
}

export type KeyHint = { keys: string; label: string }

/** The labeled keys that work in this state, in keymap order, with the help key last. */
export function listKeyHints({ bindings }: Keymap, state: AppState, symbols: Symbols): KeyHint[] {
  return bindings
    .toSorted((a, b) => Number(isHelp(a)) - Number(isHelp(b)))
    .flatMap((binding) => {
      const label = typeof binding.label === 'function' ? binding.label(state) : binding.label
      if (!label || whyDisabled(binding, state) !== undefined) return []
      return { keys: showKeys(binding.footerKeys ?? binding.keys.slice(0, 1), symbols), label }
    })
}

function isHelp({ intent }: KeyBinding): boolean {
  return typeof intent !== 'function' && intent.kind === 'help'
}

/** How keys are written for people. */
export function showKeys(keys: KeyName[], { arrows }: Symbols): string {
  const names: { [key: KeyName]: string } = {
    ...arrows,
    'page-up': 'PgUp',
    'page-down': 'PgDn',
    home: 'Home',
    end: 'End',
  }
  return keys.map((key) => (Object.hasOwn(names, key) ? names[key] : key)).join(' ')
}
