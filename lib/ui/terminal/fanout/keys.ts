import { bind, bindPair, type KeyBinding, type Keymap } from '../keys/keymap.ts'
import { appKeys, back, scrolling } from '../keys/shared-bindings.ts'
import type { FanoutState } from './state.ts'

const calculator: KeyBinding[] = [
  bindPair('up down k j', 'fanout-field', 'Select an input', { label: 'select' }),
  bindPair('left right h l', 'fanout-adjust', 'Decrease or increase the selected number', {
    label: 'change',
  }),
  bind('f', { kind: 'fanout-view', view: 'formulas' }, 'Show formulas', { label: 'formulas' }),
  bind('g', { kind: 'fanout-view', view: 'quiz' }, 'Guess how the fanout scales', { label: 'quiz' }),
  bind('r', 'fanout-sample', 'Simulate another run', { label: 'resample' }),
  ...scrolling.filter(({ keys }) => !keys.includes('up') && !keys.includes('down')),
]

const quiz: KeyBinding[] = [
  bind('1 2 3 4', (key) => ({ kind: 'fanout-guess', guess: Number(key) - 1 }), 'Choose an answer', {
    footerKeys: ['1-4'],
    label: 'answer',
    enabled: ({ fanout }) => fanout?.guess === undefined || 'You have already answered.',
  }),
  bind('enter space right left', 'fanout-axis', 'Switch the x-axis between K and K - ln N', {
    label: ({ fanout }) => (fanout?.axis === 'K' ? 'subtract ln N' : 'plot against K'),
    enabled: ({ fanout }) => fanout?.guess !== undefined || 'Press 1 to 4 to answer first.',
  }),
]

const close: KeyBinding = { ...back, intent: { kind: 'fanout-view', view: 'calculator' } }

export const fanoutKeys: Record<FanoutState['view'], Keymap> = {
  calculator: { bindings: [...calculator, back, ...appKeys] },
  formulas: { bindings: [{ ...close, keys: ['esc', 'f'] }, ...scrolling, ...appKeys] },
  quiz: { bindings: [...quiz, close, ...scrolling, ...appKeys] },
}
