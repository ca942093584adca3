import type { CausalOrder } from '../../../simulator/trace/causality.ts'
import { bind, type KeyBinding, type Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, quit, scrolling } from '../keys/shared-bindings.ts'

export const orderQuiz = bind('o', 'order', 'Take a happens-before quiz on your last run')

const bindAnswer = (answer: CausalOrder, description: string): KeyBinding =>
  bind(answer.charAt(0), { kind: 'order-answer', answer }, description, {
    label: answer,
    enabled: ({ order }) => order?.answer === undefined || 'Press enter for the next question.',
  })

export const orderKeys: Keymap = {
  bindings: [
    bindAnswer('before', 'A happens before B'),
    bindAnswer('after', 'A happens after B'),
    bindAnswer('neither', 'A and B are concurrent'),
    bind('enter space right', 'order-next', 'Go to the next question', {
      label: 'next question',
      enabled: ({ order }) => order?.answer !== undefined || 'Answer first: press b, a or n.',
    }),
    back,
    quit,
    help,
    ...scrolling,
    interrupt,
  ],
}
