import type { Intent, KeyBinding, Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, quit, scrolling, selecting } from '../keys/shared-bindings.ts'
import type { AppState } from '../state.ts'
import { getStudyList } from './state.ts'

const open: KeyBinding = {
  keys: ['enter'],
  label: ({ study }) => (study?.tab === 'interview' ? 'answer' : 'read'),
  help: 'Open the selected item',
  intent: { kind: 'study-focus', focus: 'reader' },
  enabled: ({ study }) => (study && getStudyList(study).items.length > 0) || 'Nothing is selected.',
}

const switchTab: KeyBinding = {
  keys: ['tab', 'shift-tab'],
  label: 'section',
  help: 'Go to the next or previous section',
  intent: (key) => ({ kind: 'study-tab', by: key === 'tab' ? 1 : -1 }),
}

const step: KeyBinding = {
  keys: ['right', 'left'],
  help: 'Go to the next or previous item',
  intent: (key) => ({ kind: 'study-select', by: key === 'right' ? 'line-down' : 'line-up' }),
}

const closeReader: KeyBinding = { ...back, intent: { kind: 'study-focus', focus: 'list' } }
const clearSearch: KeyBinding = {
  keys: ['esc'],
  label: 'clear',
  help: 'Clear the search',
  intent: { kind: 'study-search', query: '', focus: 'list' },
}

const common: KeyBinding[] = [
  { keys: ['/'], label: 'search', help: 'Search the list', intent: { kind: 'study-focus', focus: 'search' } },
  {
    keys: ['t'],
    label: ({ study, track }) => (study?.task === undefined ? `only task ${track.selected}` : 'all tasks'),
    help: 'Show all items, or only those for the selected task',
    intent: { kind: 'study-task' },
  },
  { keys: ['r'], label: 'random', help: 'Select a random item', intent: { kind: 'study-random' } },
  quit,
  help,
  interrupt,
]

export function getStudyKeymap({ study, task }: AppState): Keymap {
  if (study?.focus === 'search') return getSearchKeymap(study.query)
  if (study?.focus === 'reader') {
    // The run screen opens a mistake directly, so esc returns there directly.
    const close = task && study.tab === 'mistakes' ? back : closeReader
    return { bindings: [{ ...step, label: 'next' }, close, switchTab, ...common, ...scrolling] }
  }
  const close = study?.query ? clearSearch : back
  const openKeys = { ...open, keys: ['enter', 'space'] }
  return { bindings: [openKeys, switchTab, close, ...common, step, ...selecting('study-select')] }
}

function getSearchKeymap(query: string): Keymap {
  const search = (text: string): Intent => ({ kind: 'study-search', query: text, focus: 'search' })
  const erase = {
    keys: ['backspace'],
    help: 'Delete the last character',
    intent: search(query.replace(/.$/u, '')),
  }
  return {
    bindings: [
      open,
      switchTab,
      clearSearch,
      erase,
      ...selecting('study-select', { isTyping: true }),
      interrupt,
    ],
    typed: (character) => search(query + character),
  }
}
