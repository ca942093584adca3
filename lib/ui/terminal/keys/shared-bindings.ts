import { bind, type KeyBinding } from './keymap.ts'

export const quit = bind('q', 'quit', 'Quit the workbench', { label: 'quit' })
export const interrupt = bind('ctrl-c', 'quit', 'Quit immediately')
export const help = bind('?', { kind: 'help', open: true }, 'List all keys', { label: 'help' })
export const appKeys = [quit, help, interrupt]

export const scrolling: KeyBinding[] = [
  bind('down j', { kind: 'scroll', rows: 1 }, 'Scroll down'),
  bind('up k', { kind: 'scroll', rows: -1 }, 'Scroll up'),
  bind('page-down', { kind: 'scroll', pages: 1 }, 'Scroll down by a page'),
  bind('page-up', { kind: 'scroll', pages: -1 }, 'Scroll up by a page'),
  bind('home', { kind: 'scroll', rows: -Infinity }, 'Scroll to the beginning'),
  bind('end', { kind: 'scroll', rows: Infinity }, 'Scroll to the end'),
]

export const back = bind('esc', 'back', 'Go back', { label: 'back' })

export const playbackDisabledReason =
  'Playback is off for screen readers. Step with the left and right arrows.'

const itemsPerPage = 9

/** Moves a list's selection. While the user is typing, j and k are text. */
export function bindSelection(kind: 'track-select' | 'study-select', { isTyping = false } = {}) {
  return [
    bind(isTyping ? 'down' : 'down j', { kind, by: 1 }, 'Move down'),
    bind(isTyping ? 'up' : 'up k', { kind, by: -1 }, 'Move up'),
    bind('page-down', { kind, by: itemsPerPage }, 'Move down a page'),
    bind('page-up', { kind, by: -itemsPerPage }, 'Move up a page'),
    bind('home', { kind, by: -Infinity }, 'Move to the top'),
    bind('end', { kind, by: Infinity }, 'Move to the bottom'),
  ]
}
