import type { Keymap } from '../keys/keymap.ts'
import { interrupt, quit, scrolling } from '../keys/shared-bindings.ts'

export const helpKeys: Keymap = {
  bindings: [
    {
      keys: ['esc', '?', 'enter'],
      label: 'close',
      help: 'Close this list',
      intent: { kind: 'help', open: false },
    },
    quit,
    ...scrolling,
    interrupt,
  ],
}
