import { bind, type Keymap } from '../keys/keymap.ts'
import { appKeys, back, playbackDisabledReason, scrolling } from '../keys/shared-bindings.ts'

export const lwwKeys: Keymap = {
  bindings: [
    bind('right l enter', { kind: 'lww-step', by: 1 }, 'Go to the next step', {
      footerKeys: ['left', 'right'],
      label: 'step',
    }),
    bind('left h', { kind: 'lww-step', by: -1 }, 'Go to the previous step'),
    bind('space p', 'lww-play', 'Play or pause', {
      label: ({ lww }) => (lww?.shownSince === undefined ? 'play' : 'pause'),
      enabled: ({ isScreenReader }) => !isScreenReader || playbackDisabledReason,
    }),
    {
      keys: ['+', '=', '-'],
      footerKeys: ['+', '-'],
      label: 'skew',
      help: "Increase or decrease n2's clock skew",
      intent: (key) => ({ kind: 'lww-skew', by: key === '-' ? -1 : 1 }),
    },
    bind('home', { kind: 'lww-step', by: -Infinity }, 'Go to the first step'),
    bind('end', { kind: 'lww-step', by: Infinity }, 'Go to the last step', { label: 'outcome' }),
    bind('r', { kind: 'lww-seed', by: 1 }, 'Run the next seed', { label: 'seed' }),
    bind('R', { kind: 'lww-seed', by: -1 }, 'Run the previous seed'),
    ...scrolling.filter(({ keys }) => !keys.includes('home') && !keys.includes('end')),
    back,
    ...appKeys,
  ],
}
