import type { CausalOrder } from '../../../simulator/trace/causality.ts'
import type { KeyBinding, Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, quit } from '../keys/shared-bindings.ts'

/** The way to the questions, from wherever a run is near. */
export const askOrder: KeyBinding = {
  keys: ['o'],
  help: 'Say of two events of your last run which came first',
  intent: { kind: 'order' },
}

const answers: { [key: string]: CausalOrder } = { b: 'before', a: 'after', n: 'neither' }

export const orderKeys: Keymap = {
  bindings: [
    {
      keys: Object.keys(answers),
      label: 'answer',
      written: () => Object.keys(answers).join(' '),
      help: 'A came before B, after it, or neither came first',
      intent: (key) => ({ kind: 'order-answer', answer: answers[key] ?? 'neither' }),
      enabled: ({ order }) =>
        order?.answer === undefined || 'You have answered; enter asks the next question.',
    },
    {
      keys: ['enter', 'space', 'right'],
      label: 'next',
      help: 'Ask about two other events',
      intent: { kind: 'order-next' },
      enabled: ({ order }) => order?.answer !== undefined || 'Say what you think first: b, a or n.',
    },
    back,
    quit,
    help,
    interrupt,
  ],
}
