import type { EditableText } from '../../kit/keys/edit-text.ts'
import { bind, type Intent, type KeyBinding, type Keymap, unavailable } from '../../kit/keys/keymap.ts'
import { bindSelection, bindTextField } from '../../kit/keys/shared-bindings.ts'
import { type ActionsState, actionsSlot } from './state.ts'
import { scoreText } from './vocabulary.ts'

/**
 * Each word of the query must start a word of the action. An action whose name is the query comes first, even if it's
 * unavailable, so that a name never runs another action. Then come the available ones, led by those without a key.
 * If nothing matches, it allows for typos, synonyms and extra words. An unavailable action is listed only as the best match.
 */
export function listActions({ bindings }: Keymap, query: string): KeyBinding[] {
  const words = query.toLowerCase().trim().split(/\s+/)
  const name = words.join(' ')
  const rank = ({ label, description = '', isUnavailable, meaning }: KeyBinding) => {
    if (label === name) return 0
    if (isUnavailable) return 5
    return (description.toLowerCase().startsWith(name) ? 1 : 3) + Number(meaning !== undefined)
  }
  const matches = ({ label = '', description }: KeyBinding) =>
    words.every((word) => ` ${label} ${description}`.toLowerCase().includes(` ${word}`))
  const actions = bindings.filter(({ description, meaning }) => description && meaning !== 'actions')
  const found = actions.filter(matches)
  const ranked = (found.length > 0 ? found : guessActions(actions, query)).sort((a, b) => rank(a) - rank(b))
  return ranked.filter(({ isUnavailable }, index) => !isUnavailable || index === 0)
}

/** Guessing compares every word with every action, which would take seconds for a pasted page. */
const maxGuessedLength = 100

function guessActions(actions: KeyBinding[], query: string): KeyBinding[] {
  const text = query.slice(0, maxGuessedLength)
  const scores = actions.map(({ label = '', description }) => scoreText(text, `${label} ${description}`))
  const best = Math.max(...scores)
  return actions.filter((_, index) => best > 0 && scores[index] === best)
}

/** `covered` is the keymap of the screen that opened the list. */
export function getActionListKeymap({ query, index }: ActionsState, covered: Keymap): Keymap {
  const actions = listActions(covered, query.text)
  const binding = actions[index]
  const search = (edited: EditableText): Intent =>
    actionsSlot.set({ query: edited, index: edited.text === query.text ? index : 0 })
  return bindTextField(query, search, [
    bind(
      'open',
      binding ? { kind: 'run-action', binding } : unavailable('No action is selected.'),
      'Run the action',
      'run',
    ),
    bind('back', { kind: 'pop' }, 'Close the list', 'close'),
    ...bindSelection((by) =>
      actionsSlot.set({ index: Math.max(0, Math.min(actions.length - 1, index + by)) }),
    ),
  ])
}
