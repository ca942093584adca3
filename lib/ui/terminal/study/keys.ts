import { bind, bindPair, type Intent, type KeyBinding, type Keymap } from '../keys/keymap.ts'
import { appKeys, back, bindSelection, interrupt, scrolling } from '../keys/shared-bindings.ts'
import type { AppState } from '../state.ts'
import { getStudyList } from './state.ts'

const open = bind('enter', { kind: 'study-focus', focus: 'reader' }, 'Open the selected item', {
  label: ({ study }) => (study?.tab === 'interview' ? 'answer' : 'read'),
  enabled: ({ study }) => (study && getStudyList(study).items.length > 0) || 'Nothing is selected.',
})

const switchTab = bindPair('shift-tab tab', 'study-tab', 'Go to the previous or next section', {
  label: 'section',
  footerKeys: ['tab'],
})
const step = bindPair('left right', 'study-select', 'Go to the previous or next item')

const closeReader: KeyBinding = { ...back, intent: { kind: 'study-focus', focus: 'list' } }
const clearSearch = bind('esc', { kind: 'study-search', query: '', focus: 'list' }, 'Clear the search', {
  label: 'clear',
})

const common: KeyBinding[] = [
  bind('/', { kind: 'study-focus', focus: 'search' }, 'Search the list', { label: 'search' }),
  bind('t', 'study-task', 'Show all items, or only those for the selected task', {
    label: ({ study, track }) => (study?.task === undefined ? `only task ${track.selected}` : 'all tasks'),
  }),
  bind('r', 'study-random', 'Select a random item', { label: 'random' }),
  ...appKeys,
]

export function getStudyKeymap({ study, task }: AppState): Keymap {
  if (study?.focus === 'search') return getSearchKeymap(study.query)
  if (study?.focus === 'reader') {
    // The run screen opens a mistake directly, so esc returns there directly.
    const close = task && study.tab === 'mistakes' ? back : closeReader
    const next = { ...step, label: 'next', footerKeys: ['right'] }
    return { bindings: [next, close, switchTab, ...common, ...scrolling] }
  }
  const close = study?.query ? clearSearch : back
  const openKeys = { ...open, keys: ['enter', 'space'] }
  return { bindings: [openKeys, switchTab, close, ...common, step, ...bindSelection('study-select')] }
}

function getSearchKeymap(query: string): Keymap {
  const search = (text: string): Intent => ({ kind: 'study-search', query: text, focus: 'search' })
  const erase = bind('backspace', search(query.replace(/.$/u, '')), 'Delete the last character')
  const selection = bindSelection('study-select', { isTyping: true })
  return {
    bindings: [open, switchTab, clearSearch, erase, ...selection, interrupt],
    typed: (character) => search(query + character),
  }
}
