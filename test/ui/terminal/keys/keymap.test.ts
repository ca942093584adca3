import { describe, expect, it } from 'vitest'
import { openFanout, reduceFanout } from '../../../../lib/ui/terminal/fanout/state.ts'
import { getKeymap } from '../../../../lib/ui/terminal/keys/current-keymap.ts'
import {
  findBinding,
  formatKeys,
  getDisabledReason,
  type KeyBinding,
  type Keymap,
  listKeyHints,
} from '../../../../lib/ui/terminal/keys/keymap.ts'
import { type AppState, initialState } from '../../../../lib/ui/terminal/state.ts'
import { asciiSymbols, unicodeSymbols } from '../../../../lib/ui/text/symbols.ts'
import { track } from '../track.ts'

const entries = track.tasks.map((task) => ({ task, status: 'new' as const, stars: 0 }))
const state = initialState(
  { size: { columns: 80, rows: 24 }, editorError: undefined, isScreenReader: false, baseFolder: '/' },
  track.subtracks,
  entries,
)

const quiz = reduceFanout(openFanout(), { kind: 'fanout-view', view: 'quiz' })

const keymaps: { [name: string]: Keymap } = {
  track: getKeymap(state),
  search: getKeymap({ ...state, track: { ...state.track, searching: true } }),
  task: getKeymap({ ...state, screen: 'task' }),
  run: getKeymap({ ...state, screen: 'run' }),
  fanout: getKeymap({ ...state, screen: 'fanout' }),
  compare: getKeymap({ ...state, screen: 'compare' }),
  lww: getKeymap({ ...state, screen: 'lww' }),
  guess: getKeymap({ ...state, screen: 'fanout', fanout: quiz }),
  study: getKeymap({ ...state, screen: 'study' }),
  help: getKeymap({ ...state, isHelpOpen: true }),
  hints: getKeymap({ ...state, hintLevel: 1 }),
}

const binding = (keys: string[], label: string, enabled?: KeyBinding['enabled']): KeyBinding => ({
  keys,
  label,
  help: label,
  intent: { kind: 'grade' },
  ...(enabled && { enabled }),
})

describe.each(Object.entries(keymaps))('the keys of %s', (_, { bindings }) => {
  it('are unique', () => {
    const keys = bindings.flatMap((entry) => entry.keys)
    expect(keys).toEqual([...new Set(keys)])
  })

  it('have help text', () => {
    for (const { help } of bindings) expect(help).toMatch(/^[A-Z].*[^.]$/)
  })

  it('include quit', () => {
    expect(bindings.map(({ intent }) => intent)).toContainEqual({ kind: 'quit' })
  })
})

describe('every screen but the search', () => {
  it.each(['track', 'task', 'run', 'fanout', 'guess', 'lww', 'study', 'help'])('%s quits on q', (name) => {
    expect(findBinding(keymaps[name] as Keymap, 'q')?.intent).toEqual({ kind: 'quit' })
  })

  it.each(['track', 'task', 'run', 'fanout', 'guess', 'lww', 'study'])('%s shows its keys with ?', (name) => {
    expect(findBinding(keymaps[name] as Keymap, '?')?.intent).toEqual({ kind: 'help', open: true })
  })
})

describe('a disabled key', () => {
  const withEditor = (editorError: string | undefined): AppState => ({
    ...state,
    editorError,
    screen: 'task',
  })
  const getReason = (key: string, current: AppState) =>
    getDisabledReason(findBinding(getKeymap(current), key) as KeyBinding, current)

  it('gives a reason', () => {
    expect(getReason('e', withEditor('Set $EDITOR.'))).toBe('Set $EDITOR.')
    expect(getReason('e', withEditor(undefined))).toBeUndefined()
  })

  it('enter is disabled if the search has no matches', () => {
    expect(getReason('enter', state)).toBeUndefined()
    expect(getReason('enter', { ...state, track: { ...state.track, query: 'zz' } })).toBe(
      'No task is selected.',
    )
  })

  it('space is disabled without a result', () => {
    expect(getReason('space', { ...state, screen: 'run' })).toBe('This result has no run to show.')
  })

  it('space is disabled in screen-reader mode', () => {
    expect(getReason('space', { ...state, screen: 'run', isScreenReader: true })).toContain('arrows')
  })
})

describe('the footer', () => {
  const help: KeyBinding = { keys: ['?'], label: 'all keys', help: 'x', intent: { kind: 'help', open: true } }

  it('lists the enabled keys, with help last', () => {
    const keymap = { bindings: [help, binding(['g'], 'grade'), binding(['h'], 'hint', () => 'None.')] }
    expect(listKeyHints(keymap, state, unicodeSymbols).map(({ keys }) => keys)).toEqual(['g', '?'])
  })

  it('formats key names', () => {
    expect(formatKeys(['down', 'j', 'page-up'], unicodeSymbols)).toBe('↓ j PgUp')
    expect(formatKeys(['down'], asciiSymbols)).toBe('v')
  })
})
