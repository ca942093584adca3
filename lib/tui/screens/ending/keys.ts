import type { TrackEntry } from '../../../render/print/track-text.ts'
import { bind, bindPair, type KeyBinding, type Keymap } from '../../kit/keys/keymap.ts'
import { appKeys, back, scrolling } from '../../kit/keys/shared-bindings.ts'
import { endingSlot, openEnding } from './state.ts'

export function bindEnding(entries: TrackEntry[]): KeyBinding {
  return bind(
    'design',
    endingSlot.push(openEnding(entries)),
    'Which design should I use? Compare your own programs',
    'which design?',
  )
}

export const endingKeys: Keymap = {
  bindings: [
    bindPair('tab', (by) => endingSlot.send({ kind: 'ending-tab', by }), 'section'),
    back,
    ...appKeys,
    ...scrolling,
  ],
}
