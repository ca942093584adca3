import { bind, bindPair, type KeyBinding, type Keymap } from '../../kit/keys/keymap.ts'
import { appKeys, back, scrolling } from '../../kit/keys/shared-bindings.ts'
import { type AppState, findScreen } from '../../kit/store/state.ts'
import { openEnding } from './state.ts'

export function bindEnding(state: AppState): KeyBinding {
  const entries = findScreen(state, 'track')?.entries ?? []
  const screen = { kind: 'ending', ...openEnding(entries) } as const
  return bind(
    'design',
    { kind: 'push', screen },
    'Which design should I use? Compare your own programs',
    'which design?',
  )
}

export const endingKeys: Keymap = {
  bindings: [bindPair('tab', 'ending-tab', 'section'), back, ...appKeys, ...scrolling],
}
