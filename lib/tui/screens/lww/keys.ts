import { formatDuration } from '../../../common/format.ts'
import { bind, bindAction, bindPair, type KeyBinding, type Keymap, unless } from '../../kit/keys/keymap.ts'
import {
  appKeys,
  back,
  playbackDisabledReason,
  scrollPages,
  scrollRows,
} from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { type LwwState, openLww } from './state.ts'

/** Closely spaced in the range where the winning write changes. */
const skewsMs = [0, 50, 100, 150, 200, 250, 300, 500, 1000, 2000]

export function bindLostWrite({ closed }: AppState): KeyBinding {
  const screen = { kind: 'lww', ...openLww(closed.lww) } as const
  return bind('lostWrite', { kind: 'push', screen }, 'See a lost write under last-writer-wins', 'lost write')
}

export function getLwwKeymap({ shownSince, config }: LwwState, { isScreenReader }: AppState): Keymap {
  const skews = skewsMs.filter((skewMs) => skewMs !== config.skewMs)
  return {
    bindings: [
      bindPair('step', 'lww-step', 'step'),
      unless(
        isScreenReader && playbackDisabledReason,
        bind('play', 'lww-play', 'Play or pause', shownSince === undefined ? 'play' : 'pause'),
      ),
      back,
      ...skews.map((skewMs, index) =>
        bindAction(
          { kind: 'lww-skew', skewMs },
          `Set the clock skew to ${formatDuration(skewMs)}`,
          index === 0 ? 'skew' : undefined,
        ),
      ),
      bindAction('lww-seed', 'Run the next seed', 'seed'),
      bindPair('ends', (by) => ({ kind: 'lww-step', by: by * Infinity })),
      scrollRows,
      scrollPages,
      ...appKeys,
    ],
  }
}
