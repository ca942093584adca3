import type { KeyBinding, Keymap } from '../keys/keymap.ts'
import { help, interrupt, quit } from '../keys/shared-bindings.ts'
import { askOrder } from '../order/keys.ts'
import { selectedEntry } from './state.ts'

const moving: KeyBinding[] = [
  { keys: ['down', 'j'], help: 'Go to the next task', intent: { kind: 'select', by: 'line-down' } },
  { keys: ['up', 'k'], help: 'Go to the task before', intent: { kind: 'select', by: 'line-up' } },
  { keys: ['page-down'], help: 'Go a page down', intent: { kind: 'select', by: 'page-down' } },
  { keys: ['page-up'], help: 'Go a page up', intent: { kind: 'select', by: 'page-up' } },
  { keys: ['home'], help: 'Go to the first task', intent: { kind: 'select', by: 'first' } },
  { keys: ['end'], help: 'Go to the last task', intent: { kind: 'select', by: 'last' } },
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
    ...moving,
    { keys: ['f'], label: 'fanout', help: 'Open the fanout calculator', intent: { kind: 'fanout' } },
    {
      keys: ['l'],
      label: 'lost write',
      help: 'Watch, step by step, how the last writer wins and a write is lost',
      intent: { kind: 'lww' },
    },
    {
      keys: ['s'],
      label: 'study',
      help: 'Open the study material: interview questions, mistakes, concepts, reading, prerequisites',
      intent: { kind: 'study' },
    },
    askOrder,
    { keys: ['/'], label: 'search', help: 'Search the tasks', intent: { kind: 'search' } },
    {
      keys: ['esc'],
      help: 'Show all tasks again',
      intent: { kind: 'search-end' },
      enabled: ({ track }) => track.query !== '' || 'All tasks are shown.',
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
      label: 'all tasks',
      help: 'Show all tasks again',
      intent: { kind: 'search-end' },
    },
    { keys: ['down'], help: 'Go to the next task', intent: { kind: 'select', by: 'line-down' } },
    { keys: ['up'], help: 'Go to the task before', intent: { kind: 'select', by: 'line-up' } },
    { keys: ['backspace'], help: 'Take the last letter away', intent: { kind: 'search-erase' } },
    interrupt,
  ],
  typed: (text) => ({ kind: 'search-type', text }),
}
