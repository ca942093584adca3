import type { TrackEntry } from '../../../render/print/track-text.ts'
import { cycle } from '../../../render/viewer/viewer-actions.ts'
import { bind, bindPair, type KeyBinding, type Keymap, unless } from '../../kit/keys/keymap.ts'
import { appKeys, back, scrolling } from '../../kit/keys/shared-bindings.ts'
import { endingSlot, endingTabs, openEnding } from './state.ts'

export function bindEnding(entries: TrackEntry[]): KeyBinding {
  return unless(
    !entries.some(({ status }) => status === 'passed') &&
      'Pass a task first. This compares your own programs.',
    bind(
      'open',
      endingSlot.raise(() => openEnding(entries)),
      'Compare your own programs',
      'measure',
    ),
  )
}

export const endingKeys: Keymap = {
  bindings: [
    bindPair(
      'tab',
      (by) => endingSlot.update(({ tab }) => ({ tab: cycle(endingTabs, tab, by) ?? tab })),
      'section',
    ),
    back,
    ...appKeys,
    ...scrolling,
  ],
}
