import { bind, bindAction, bindPair, type Intent, type KeyBinding, type Keymap } from '../keys/keymap.ts'
import { appKeys, back, bindSelection, scrolling } from '../keys/shared-bindings.ts'
import type { AppState } from '../state.ts'
import { getStudyList } from './state.ts'

const open = bind('open', { kind: 'study-focus', focus: 'reader' }, 'Open the selected item', {
  label: ({ study }) => (study?.tab === 'interview' ? 'answer' : 'read'),
  enabled: ({ study }) => (study && getStudyList(study).items.length > 0) || 'Nothing is selected.',
})

const switchTab = bindPair('tab', 'study-tab', { label: 'section' })
const step = bindPair('step', 'study-select')

const closeReader: KeyBinding = { ...back, intent: { kind: 'study-focus', focus: 'list' } }
const clearSearch = bind('back', { kind: 'study-search', query: '', focus: 'list' }, 'Clear the search', {
  label: 'clear',
})

const common: KeyBinding[] = [
  bind('search', { kind: 'study-focus', focus: 'search' }, 'Search the list', { label: 'search' }),
  bindAction('study-task', 'Show all tasks, or only the selected task', {
    label: ({ study }) => (study?.task === undefined ? '' : 'all tasks'),
  }),
  bindAction('study-random', 'Select a random item'),
  ...appKeys,
]

export function getStudyKeymap({ study, task }: AppState): Keymap {
  if (study?.focus === 'search') return getSearchKeymap(study.query)
  if (study?.focus === 'reader') {
    // The run screen opens a mistake directly, so esc returns there directly.
    const close = task && study.tab === 'mistakes' ? back : closeReader
    const next = { ...step, label: 'next' }
    return { bindings: [next, close, switchTab, ...common, ...scrolling] }
  }
  const close = study?.query ? clearSearch : back
  return { bindings: [open, switchTab, close, ...common, step, ...bindSelection('study-select')] }
}

function getSearchKeymap(query: string): Keymap {
  const search = (text: string): Intent => ({ kind: 'study-search', query: text, focus: 'search' })
  const erase = bind('erase', search(query.replace(/.$/u, '')), 'Delete the last character')
  const selection = bindSelection('study-select')
  return {
    bindings: [open, switchTab, clearSearch, erase, ...selection],
    typed: (character) => search(query + character),
  }
}
