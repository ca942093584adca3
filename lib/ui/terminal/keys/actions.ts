import type { ActionListState, AppState } from '../state/app.ts'
import { bind, getDisabledReason, type Intent, type KeyBinding, type Keymap } from './keymap.ts'
import { bindSelection } from './shared-bindings.ts'

/** Each word of the query must start a word of the action. Available actions come first, led by those without a key. */
export function listActions({ bindings }: Keymap, state: AppState): KeyBinding[] {
  const words = state.actionList?.query.toLowerCase().split(/\s+/) ?? []
  const rank = (binding: KeyBinding) =>
    getDisabledReason(binding, state) === undefined ? Number(binding.meaning !== undefined) : 2
  return bindings
    .filter(({ intent, meaning }) => typeof intent !== 'function' && meaning !== 'actions')
    .filter(({ description }) => words.every((word) => ` ${description}`.toLowerCase().includes(` ${word}`)))
    .sort((a, b) => rank(a) - rank(b))
}

export function getActionListKeymap({ query, index }: ActionListState, count: number): Keymap {
  const search = (text: string): Intent => ({ kind: 'actions', list: { query: text, index: 0 } })
  return {
    bindings: [
      bind('open', 'run-action', 'Run the action', {
        label: 'run',
        enabled: () => index < count || 'No action is selected.',
      }),
      bind('back', { kind: 'actions', list: undefined }, 'Close the list', { label: 'close' }),
      bind('erase', search(query.replace(/.$/u, '')), 'Delete the last character'),
      ...bindSelection((by) => ({
        kind: 'actions',
        list: { query, index: Math.max(0, Math.min(count - 1, index + by)) },
      })),
    ],
    typed: (character) => search(query + character),
  }
}
