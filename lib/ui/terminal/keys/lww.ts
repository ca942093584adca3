import { formatDuration } from '../../../common/format.ts'
import { bind, bindAction, bindPair, type Keymap } from './keymap.ts'
import { appKeys, back, playbackDisabledReason, scrollPages, scrollRows } from './shared-bindings.ts'

/** Closely spaced in the range where the winning write changes. */
const skewsMs = [0, 50, 100, 150, 200, 250, 300, 500, 1000, 2000]

export const showLostWrite = bind('lostWrite', 'lww', 'See a lost write under last-writer-wins', {
  label: 'lost write',
})

export const lwwKeys: Keymap = {
  bindings: [
    bindPair('step', 'lww-step', { label: 'step' }),
    bind('play', 'lww-play', 'Play or pause', {
      label: ({ lww }) => (lww?.shownSince === undefined ? 'play' : 'pause'),
      enabled: ({ isScreenReader }) => !isScreenReader || playbackDisabledReason,
    }),
    back,
    ...skewsMs.map((skewMs, index) =>
      bindAction({ kind: 'lww-skew', skewMs }, `Set the clock skew to ${formatDuration(skewMs)}`, {
        label: index === 0 ? 'skew' : '',
      }),
    ),
    bindAction('lww-seed', 'Run the next seed', { label: 'seed' }),
    bindPair('ends', (by) => ({ kind: 'lww-step', by: by * Infinity })),
    scrollRows,
    scrollPages,
    ...appKeys,
  ],
}
