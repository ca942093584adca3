import { isHintRevealed } from '../state/hints.ts'
import { bind, bindPair, type Keymap } from './keymap.ts'
import { appKeys, scrolling } from './shared-bindings.ts'
import { edit, grade } from './task.ts'

export const hintKeys: Keymap = {
  bindings: [
    bind('open', 'hint-reveal', 'Reveal this hint', {
      label: 'show it',
      enabled: (state) => !isHintRevealed(state) || 'This hint is already revealed.',
    }),
    bind('hint', 'hint', 'Show another hint (hints for failed checks come first)', {
      label: 'next hint',
      enabled: (state) => {
        if (!isHintRevealed(state)) return 'Press enter to reveal this hint.'
        return state.task?.progress.hints.length !== state.task?.hints.length || "You've seen every hint."
      },
    }),
    bind('back', { kind: 'hint-select', level: undefined }, 'Close the hints', { label: 'close' }),
    bindPair('step', 'hint-step', { label: 'browse' }),
    edit,
    grade,
    ...scrolling,
    ...appKeys,
  ],
}
