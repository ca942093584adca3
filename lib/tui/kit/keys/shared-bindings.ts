import { bind, bindPair, type Intent, type KeyBinding, type StepKind } from './keymap.ts'

export const appKeys = [
  bind('quit', 'quit', 'Quit the workbench', 'quit'),
  bind(
    'actions',
    { kind: 'push', screen: { kind: 'actions', query: '', index: 0 } },
    'Search all actions',
    'actions',
  ),
  bind('help', { kind: 'push', screen: { kind: 'help' } }, 'Show the keys and symbols', 'help'),
]

export const scrollRows = bindPair('move', (rows) => ({ kind: 'scroll', rows }))
export const scrollPages = bindPair('page', (pages) => ({ kind: 'scroll', pages }))
export const scrolling = [
  scrollRows,
  scrollPages,
  bindPair('ends', (by) => ({ kind: 'scroll', rows: by * Infinity })),
]

export const back = bind('back', 'back', 'Go back', 'back')

export const playbackDisabledReason =
  'Playback is off for screen readers. Step with the left and right arrows.'

const itemsPerPage = 9

/** Moves a list's selection. */
export function bindSelection(toIntent: StepKind | ((by: number) => Intent)): KeyBinding[] {
  const move = typeof toIntent === 'function' ? toIntent : (by: number) => ({ kind: toIntent, by }) as Intent
  return [
    bindPair('move', move),
    bindPair('page', (by) => move(by * itemsPerPage)),
    bindPair('ends', (by) => move(by * Infinity)),
  ]
}
