import type { KeyBinding, Keymap } from '../keys/keymap.ts'
import { help, interrupt, quit, selecting } from '../keys/shared-bindings.ts'
import { orderQuiz } from '../order/keys.ts'
import { selectedEntry } from './state.ts'

const open: KeyBinding = {
  keys: ['enter'],
  label: 'open',
  help: 'Open the task',
  intent: { kind: 'open' },
  enabled: ({ track }) => selectedEntry(track) !== undefined || 'No task is selected.',
}

export const trackKeys: Keymap = {
  bindings: [
    open,
    ...selecting('select'),
    { keys: ['/'], label: 'search', help: 'Search the tasks', intent: { kind: 'search' } },
    { keys: ['f'], label: 'fanout', help: 'Open the fanout calculator', intent: { kind: 'fanout' } },
    {
      keys: ['l'],
      label: 'lost write',
      help: 'See how last-writer-wins loses a write',
      intent: { kind: 'lww' },
    },
    {
      keys: ['s'],
      label: 'study',
      help: 'Open the study material: interview questions, mistakes, concepts, reading, prerequisites',
      intent: { kind: 'study' },
    },
    orderQuiz,
    {
      keys: ['esc'],
      label: 'clear',
      help: 'Clear the search',
      intent: { kind: 'search-end' },
      enabled: ({ track }) => track.query !== '' || 'There is no search to clear.',
    },
    quit,
    help,
    interrupt,
  ],
}

export const searchKeys: Keymap = {
  bindings: [
    open,
    {
      keys: ['esc'],
      label: 'clear search',
      help: 'Clear the search',
      intent: { kind: 'search-end' },
    },
    ...selecting('select', { isTyping: true }),
    { keys: ['backspace'], help: 'Delete the last character', intent: { kind: 'search-erase' } },
    interrupt,
  ],
  typed: (text) => ({ kind: 'search-type', text }),
}
