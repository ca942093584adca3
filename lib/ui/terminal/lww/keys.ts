import type { Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, playbackDisabledReason, quit, scrolling } from '../keys/shared-bindings.ts'

export const lwwKeys: Keymap = {
  bindings: [
    {
      keys: ['right', 'l', 'enter'],
      footerKeys: ['left', 'right'],
      label: 'step',
      help: 'Next step',
      intent: { kind: 'lww-step', by: 1 },
    },
    { keys: ['left', 'h'], help: 'Previous step', intent: { kind: 'lww-step', by: -1 } },
    {
      keys: ['space', 'p'],
      label: ({ lww }) => (lww?.shownSince === undefined ? 'play' : 'pause'),
      help: 'Play or pause',
      intent: { kind: 'lww-play' },
      enabled: ({ isScreenReader }) => !isScreenReader || playbackDisabledReason,
    },
    {
      keys: ['+', '=', '-'],
      footerKeys: ['+', '-'],
      label: 'skew',
      help: "Increase or decrease n2's clock skew",
      intent: (key) => ({ kind: 'lww-skew', by: key === '-' ? -1 : 1 }),
    },
    { keys: ['home'], help: 'First step', intent: { kind: 'lww-step', by: -Infinity } },
    { keys: ['end'], label: 'outcome', help: 'Last step', intent: { kind: 'lww-step', by: Infinity } },
    { keys: ['r'], label: 'seed', help: 'Next seed', intent: { kind: 'lww-seed', by: 1 } },
    { keys: ['R'], help: 'Previous seed', intent: { kind: 'lww-seed', by: -1 } },
    ...scrolling.filter(({ keys }) => !keys.includes('home') && !keys.includes('end')),
    back,
    quit,
    help,
    interrupt,
  ],
}
