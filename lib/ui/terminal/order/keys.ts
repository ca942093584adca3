import type { CausalOrder } from '../../../simulator/trace/causality.ts'
import type { KeyBinding, Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, quit, scrolling } from '../keys/shared-bindings.ts'

export const orderQuiz: KeyBinding = {
  keys: ['o'],
  help: 'Take a happens-before quiz on your last run',
  intent: { kind: 'order' },
}

const bindAnswer = (answer: CausalOrder, description: string): KeyBinding => ({
  keys: [answer.charAt(0)],
  label: answer,
  help: description,
  intent: { kind: 'order-answer', answer },
  enabled: ({ order }) => order?.answer === undefined || 'Press enter for the next question.',
})

export const orderKeys: Keymap = {
  bindings: [
    bindAnswer('before', 'A happens before B'),
    bindAnswer('after', 'A happens after B'),
    bindAnswer('neither', 'A and B are concurrent'),
    {
      keys: ['enter', 'space', 'right'],
      label: 'next question',
      help: 'Go to the next question',
      intent: { kind: 'order-next' },
      enabled: ({ order }) => order?.answer !== undefined || 'Answer first: press b, a or n.',
    },
    back,
    quit,
    help,
    ...scrolling,
    interrupt,
  ],
}
