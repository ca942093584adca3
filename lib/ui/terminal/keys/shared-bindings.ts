import type { KeyBinding } from './keymap.ts'

export const quit: KeyBinding = {
  keys: ['q'],
  label: 'quit',
  help: 'Quit the workbench',
  intent: { kind: 'quit' },
}
export const interrupt: KeyBinding = {
  keys: ['ctrl-c'],
  help: 'Quit immediately',
  intent: { kind: 'quit' },
}
export const help: KeyBinding = {
  keys: ['?'],
  label: 'help',
  help: 'List all keys',
  intent: { kind: 'help', open: true },
}

export const scrolling: KeyBinding[] = [
  { keys: ['down', 'j'], help: 'Scroll down', intent: { kind: 'scroll', by: 'line-down' } },
  { keys: ['up', 'k'], help: 'Scroll up', intent: { kind: 'scroll', by: 'line-up' } },
  { keys: ['page-down'], help: 'Scroll down by a page', intent: { kind: 'scroll', by: 'page-down' } },
  { keys: ['page-up'], help: 'Scroll up by a page', intent: { kind: 'scroll', by: 'page-up' } },
  { keys: ['home'], help: 'Scroll to the beginning', intent: { kind: 'scroll', by: 'first' } },
  { keys: ['end'], help: 'Scroll to the end', intent: { kind: 'scroll', by: 'last' } },
]

export const back: KeyBinding = { keys: ['esc'], label: 'back', help: 'Go back', intent: { kind: 'back' } }

export const playbackDisabledReason =
  'Playback is off for screen readers. Step with the left and right arrows.'

/** Moves a list's selection. While the user is typing, j and k are text. */
export function selecting(kind: 'select' | 'study-select', { isTyping = false } = {}): KeyBinding[] {
  return [
    { keys: isTyping ? ['down'] : ['down', 'j'], help: 'Move down', intent: { kind, by: 'line-down' } },
    { keys: isTyping ? ['up'] : ['up', 'k'], help: 'Move up', intent: { kind, by: 'line-up' } },
    { keys: ['page-down'], help: 'Move down a page', intent: { kind, by: 'page-down' } },
    { keys: ['page-up'], help: 'Move up a page', intent: { kind, by: 'page-up' } },
    { keys: ['home'], help: 'Move to the top', intent: { kind, by: 'first' } },
    { keys: ['end'], help: 'Move to the bottom', intent: { kind, by: 'last' } },
  ]
}
