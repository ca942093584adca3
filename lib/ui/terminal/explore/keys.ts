import type { Keymap } from '../keys/keymap.ts'
import { back, help, interrupt, quit, scrolling } from '../keys/shared-bindings.ts'

export const exploreKeys: Keymap = {
  bindings: [
    {
      keys: ['enter'],
      label: ({ explore }) => (explore.exploration ? 'replay counterexample' : 'show error'),
      help: 'Open the failure in the run screen',
      intent: { kind: 'explore-open' },
      enabled: ({ explore }) => explore.gradeResult !== undefined || 'No counterexample has been found.',
    },
    { ...back, help: 'Stop searching and go back', intent: { kind: 'show-run' } },
    { keys: ['r'], label: 'search again', help: 'Restart the search', intent: { kind: 'explore' } },
    ...scrolling,
    quit,
    help,
    interrupt,
  ],
}
