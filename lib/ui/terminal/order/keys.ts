import type { CausalOrder } from '../../../simulator/trace/causality.ts'
import { bind, type KeyBinding, type Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, quit, scrolling } from '../keys/shared-bindings.ts'

export const orderQuiz = bind('o', 'order', 'Take a happens-before quiz on your last run')

const bindAnswer = (key: string, answer: CausalOrder, label: string): KeyBinding =>
  bind(key, { kind: 'order-answer', answer }, `Answer: ${label}`, {
    label,
    enabled: ({ order }) => order?.answer === undefined || 'Press enter for the next question.',
  })

export const orderKeys: Keymap = {
  bindings: [
    bindAnswer('1', 'before', 'A before B'),
    bindAnswer('2', 'after', 'B before A'),
    bindAnswer('3', 'neither', 'concurrent'),
    bind('enter space right', 'order-next', 'Go to the next question', {
      label: 'next question',
      enabled: ({ order }) => order?.answer !== undefined || 'Answer first: press 1, 2 or 3.',
    }),
    back,
    quit,
    help,
    ...scrolling,
    interrupt,
  ],
}
