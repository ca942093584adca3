import { bind, bindAction, bindPair, type KeyBinding, type Keymap } from '../keys/keymap.ts'
import { appKeys, back, scrolling, scrollPages } from '../keys/shared-bindings.ts'
import type { FanoutState } from './state.ts'

const calculator: KeyBinding[] = [
  bindPair('move', 'fanout-field', { label: 'select' }),
  bindPair('step', 'fanout-adjust', { label: 'change' }),
  bindAction({ kind: 'fanout-view', view: 'formulas' }, 'Show formulas', { label: 'formulas' }),
  bindAction({ kind: 'fanout-view', view: 'quiz' }, 'Take a quiz on how the fanout scales', {
    label: 'quiz',
  }),
  bindAction('fanout-sample', 'Simulate another run'),
  scrollPages,
]

const quiz: KeyBinding[] = [
  bind('answer', (key) => ({ kind: 'fanout-guess', guess: Number(key) - 1 }), 'Choose an answer', {
    label: 'answer',
    enabled: ({ fanout }) => fanout?.guess === undefined || 'You have already answered.',
  }),
  bind('open', 'fanout-axis', 'Switch the x-axis between K and K - ln N', {
    label: ({ fanout }) => (fanout?.axis === 'K' ? 'subtract ln N' : 'plot against K'),
    enabled: ({ fanout }) => fanout?.guess !== undefined || 'Press 1 to 4 to answer first.',
  }),
]

const close: KeyBinding = { ...back, intent: { kind: 'fanout-view', view: 'calculator' } }

export const fanoutKeys: Record<FanoutState['view'], Keymap> = {
  calculator: { bindings: [...calculator, back, ...appKeys] },
  formulas: { bindings: [close, ...scrolling, ...appKeys] },
  quiz: { bindings: [...quiz, close, ...scrolling, ...appKeys] },
}
