import type { Keymap } from '../keys/keymap.ts'
import { help, interrupt, quit, scrolling } from '../keys/shared-bindings.ts'
import { edit, grade } from '../task/keys.ts'
import { isHintRevealed } from './state.ts'

export const hintKeys: Keymap = {
  bindings: [
    {
      keys: ['enter', 'y'],
      label: 'show it',
      help: 'Reveal this hint',
      intent: { kind: 'hint-reveal' },
      enabled: (state) => !isHintRevealed(state) || 'This hint is already revealed.',
    },
    {
      keys: ['h'],
      label: 'next hint',
      help: 'Show another hint (hints for failed checks come first)',
      intent: { kind: 'hint' },
      enabled: (state) => {
        if (!isHintRevealed(state)) return 'Press enter to reveal this hint.'
        return state.task?.progress.hints.length !== state.task?.hints.length || "You've seen every hint."
      },
    },
    {
      keys: ['esc'],
      label: 'close',
      help: 'Close the hints',
      intent: { kind: 'hint-select', level: undefined },
    },
    {
      keys: ['left', 'right'],
      footerKeys: ['left', 'right'],
      label: 'browse',
      help: 'Browse hints (unread hints stay hidden)',
      intent: (key) => ({ kind: 'hint-step', by: key === 'left' ? -1 : 1 }),
    },
    edit,
    grade,
    quit,
    help,
    ...scrolling,
    interrupt,
  ],
}
