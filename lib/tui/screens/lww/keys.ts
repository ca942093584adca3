import { formatDuration } from '../../../common/format.ts'
import { isAtEnd } from '../../../render/viewer/playback.ts'
import { bind, bindAction, type Keymap } from '../../kit/keys/keymap.ts'
import { bindNextStep } from '../../kit/keys/next-step.ts'
import { appKeys, back, bindPlayback, scrollPages, scrollRows } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { type LwwState, lwwSlot, openLww } from './state.ts'

const { send, set } = lwwSlot

/** Closely spaced in the range where the winning write changes. */
const skewsMs = [0, 50, 100, 150, 200, 250, 300, 500, 1000, 2000]

export const openLostWrite = bind(
  'lostWrite',
  lwwSlot.raise((state) => openLww(lwwSlot.findClosed(state))),
  'See a lost write under last-writer-wins (the LWW demo)',
  'lost write',
)

export function getLwwKeymap({ playback, config, error }: LwwState, state: AppState): Keymap {
  const { play, step, seeking } = bindPlayback(playback, send, state)
  const configure = (changes: Partial<typeof config>) =>
    set({ config: { ...config, ...changes }, error: undefined })
  const skews = skewsMs.filter((skewMs) => skewMs !== config.skewMs)
  const next =
    error || isAtEnd(playback)
      ? bindNextStep('back', 'Close the demo', 'done')
      : bindNextStep(send({ kind: 'step', by: 1 }), 'Show the next step', 'next')
  return {
    bindings: [
      next,
      step,
      play,
      back,
      ...skews.map((skewMs, index) =>
        bindAction(
          configure({ skewMs }),
          `Set the clock skew to ${formatDuration(skewMs)}`,
          index === 0 ? 'skew' : undefined,
        ),
      ),
      bindAction(configure({ seed: config.seed + 1 }), 'Run the next seed', 'seed'),
      ...seeking,
      scrollRows,
      scrollPages,
      ...appKeys,
    ],
  }
}
