import { bind, type KeyBinding } from './keymap.ts'

export const quit = bind('q', 'quit', 'Quit the workbench', { label: 'quit' })
export const interrupt = bind('ctrl-c', 'quit', 'Quit immediately')
export const help = bind('?', { kind: 'help', open: true }, 'List all keys', { label: 'help' })
export const appKeys = [quit, help, interrupt]

const getDirection = (key: string) => (['up', 'k', 'page-up', 'home'].includes(key) ? -1 : 1)

export const scrolling: KeyBinding[] = [
  bind('up down k j', (key) => ({ kind: 'scroll', rows: getDirection(key) }), 'Scroll'),
  bind('page-up page-down', (key) => ({ kind: 'scroll', pages: getDirection(key) }), 'Scroll by a page'),
  bind(
    'home end',
    (key) => ({ kind: 'scroll', rows: getDirection(key) * Infinity }),
    'Jump to the top or bottom',
  ),
]

export const back = bind('esc', 'back', 'Go back', { label: 'back' })

export const playbackDisabledReason =
  'Playback is off for screen readers. Step with the left and right arrows.'

const itemsPerPage = 9

/** Moves a list's selection. While the user is typing, j and k are text. */
export function bindSelection(kind: 'track-select' | 'study-select', { isTyping = false } = {}) {
  const move = (distance: number) => (key: string) => ({ kind, by: getDirection(key) * distance })
  return [
    bind(isTyping ? 'up down' : 'up down k j', move(1), 'Move up or down'),
    bind('page-up page-down', move(itemsPerPage), 'Move by a page'),
    bind('home end', move(Infinity), 'Jump to the top or bottom'),
  ]
}
