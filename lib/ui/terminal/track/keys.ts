import type { KeyBinding, Keymap } from '../keys/keymap.ts'
import { help, interrupt, quit } from '../keys/shared-bindings.ts'
import { askOrder } from '../order/keys.ts'
import { selectedEntry } from './state.ts'

const navigation: KeyBinding[] = [
  { keys: ['down', 'j'], help: 'Select the next task', intent: { kind: 'select', by: 'line-down' } },
  { keys: ['up', 'k'], help: 'Select the previous task', intent: { kind: 'select', by: 'line-up' } },
  { keys: ['page-down'], help: 'Move down a page', intent: { kind: 'select', by: 'page-down' } },
  { keys: ['page-up'], help: 'Move up a page', intent: { kind: 'select', by: 'page-up' } },
  { keys: ['home'], help: 'Select the first task', intent: { kind: 'select', by: 'first' } },
  { keys: ['end'], help: 'Select the last task', intent: { kind: 'select', by: 'last' } },
]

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
    ...navigation,
    { keys: ['/'], label: 'search', help: 'Search the tasks', intent: { kind: 'search' } },
    { keys: ['f'], label: 'fanout', help: 'Open the fanout calculator', intent: { kind: 'fanout' } },
    {
      keys: ['l'],
      label: 'lost write',
      help: 'Step through how last-writer-wins loses a write',
      intent: { kind: 'lww' },
    },
    {
      keys: ['s'],
      label: 'study',
      help: 'Open the study material: interview questions, mistakes, concepts, reading, prerequisites',
      intent: { kind: 'study' },
    },
    askOrder,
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
    { keys: ['down'], help: 'Select the next task', intent: { kind: 'select', by: 'line-down' } },
    { keys: ['up'], help: 'Select the previous task', intent: { kind: 'select', by: 'line-up' } },
    { keys: ['backspace'], help: 'Delete the last character', intent: { kind: 'search-erase' } },
    interrupt,
  ],
  typed: (text) => ({ kind: 'search-type', text }),
}
