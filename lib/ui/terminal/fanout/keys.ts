import type { KeyBinding, Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, quit, scrolling } from '../keys/shared-bindings.ts'
import type { FanoutState } from './state.ts'

const calculator: KeyBinding[] = [
  {
    keys: ['up', 'down', 'k', 'j'],
    footerKeys: ['up', 'down'],
    label: 'select',
    help: 'Select an input',
    intent: (key) => ({ kind: 'fanout-field', by: key === 'up' || key === 'k' ? -1 : 1 }),
  },
  {
    keys: ['left', 'right', 'h', 'l'],
    footerKeys: ['left', 'right'],
    label: 'change',
    help: 'Decrease or increase the input',
    intent: (key) => ({ kind: 'fanout-adjust', by: key === 'left' || key === 'h' ? -1 : 1 }),
  },
  {
    keys: ['f'],
    label: 'formulas',
    help: 'Show formulas',
    intent: { kind: 'fanout-view', view: 'formulas' },
  },
  {
    keys: ['g'],
    label: 'quiz',
    help: 'Guess how the fanout scales',
    intent: { kind: 'fanout-view', view: 'quiz' },
  },
  { keys: ['r'], label: 'resample', help: 'Simulate another run', intent: { kind: 'fanout-sample' } },
  ...scrolling.filter(({ keys }) => !keys.includes('up') && !keys.includes('down')),
]

const quiz: KeyBinding[] = [
  {
    keys: ['1', '2', '3', '4'],
    footerKeys: ['1-4'],
    label: 'answer',
    help: 'Choose an answer',
    intent: (key) => ({ kind: 'fanout-guess', guess: Number(key) - 1 }),
    enabled: ({ fanout }) => fanout?.guess === undefined || 'You have already answered.',
  },
  {
    keys: ['enter', 'space', 'right', 'left'],
    label: ({ fanout }) => (fanout?.axis === 'K' ? 'subtract ln N' : 'plot against K'),
    help: 'Switch the x-axis between K and K - ln N',
    intent: { kind: 'fanout-axis' },
    enabled: ({ fanout }) => fanout?.guess !== undefined || 'Press 1 to 4 to answer first.',
  },
]

const close: KeyBinding = { ...back, intent: { kind: 'fanout-view', view: 'calculator' } }

export const fanoutKeys: Record<FanoutState['view'], Keymap> = {
  calculator: { bindings: [...calculator, back, quit, help, interrupt] },
  formulas: { bindings: [{ ...close, keys: ['esc', 'f'] }, ...scrolling, quit, help, interrupt] },
  quiz: { bindings: [...quiz, close, ...scrolling, quit, help, interrupt] },
}
