import { bind, bindPair, type Keymap } from './keymap.ts'
import { appKeys, back, scrolling } from './shared-bindings.ts'

export const showEnding = bind('design', 'ending', 'Which design should I use? Compare your own programs', {
  label: 'which design?',
})

export const endingKeys: Keymap = {
  bindings: [bindPair('tab', 'ending-tab', { label: 'section' }), back, ...appKeys, ...scrolling],
}
