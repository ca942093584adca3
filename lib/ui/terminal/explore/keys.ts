import { bind, type Keymap } from '../keys/keymap.ts'
import { appKeys, back, scrolling } from '../keys/shared-bindings.ts'

export const exploreKeys: Keymap = {
  bindings: [
    bind('enter', 'explore-open', 'Open the failure in the run screen', {
      label: ({ explore }) => (explore.exploration ? 'replay counterexample' : 'show error'),
      enabled: ({ explore }) => explore.gradeResult !== undefined || 'No counterexample has been found.',
    }),
    { ...back, help: 'Stop searching and go back', intent: { kind: 'show-run' } },
    bind('r', 'explore', 'Restart the search', { label: 'search again' }),
    ...scrolling,
    ...appKeys,
  ],
}
