import { bind, bindAction, type Keymap } from '../keys/keymap.ts'
import { appKeys, back, scrolling } from '../keys/shared-bindings.ts'

export const exploreKeys: Keymap = {
  bindings: [
    bind('open', 'explore-open', 'Open the failure in the run screen', {
      label: ({ explore }) => (explore.exploration ? 'replay counterexample' : 'show error'),
      enabled: ({ explore }) => explore.gradeResult !== undefined || 'No counterexample has been found.',
    }),
    { ...back, description: 'Stop searching and go back', intent: { kind: 'show-run' } },
    bindAction('explore', 'Search again', { label: 'search again' }),
    ...scrolling,
    ...appKeys,
  ],
}
