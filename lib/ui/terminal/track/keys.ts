import { compare } from '../compare/keys.ts'
import { bind, type Keymap } from '../keys/keymap.ts'
import { appKeys, bindSelection, interrupt } from '../keys/shared-bindings.ts'
import { getSelectedEntry } from './state.ts'

const open = bind('enter', 'open', 'Open the task', {
  label: 'open',
  enabled: ({ track }) => getSelectedEntry(track) !== undefined || 'No task is selected.',
})

export const trackKeys: Keymap = {
  bindings: [
    open,
    compare,
    ...bindSelection('track-select'),
    bind('/', 'track-search', 'Search the tasks', { label: 'search' }),
    bind('f', 'fanout', 'Open the fanout calculator', { label: 'fanout' }),
    bind('l', 'lww', 'See how last-writer-wins loses a write', { label: 'lost write' }),
    bind('s', 'study', 'Study interview questions, mistakes and concepts', { label: 'study' }),
    bind('esc', 'track-search-end', 'Clear the search', {
      label: 'clear',
      enabled: ({ track }) => track.query !== '' || 'There is no search to clear.',
    }),
    ...appKeys,
  ],
}

export const searchKeys: Keymap = {
  bindings: [
    open,
    bind('esc', 'track-search-end', 'Clear the search', { label: 'clear search' }),
    ...bindSelection('track-select', { isTyping: true }),
    bind('backspace', 'track-search-erase', 'Delete the last character'),
    interrupt,
  ],
  typed: (text) => ({ kind: 'track-search-type', text }),
}
