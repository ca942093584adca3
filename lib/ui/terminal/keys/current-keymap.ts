import { compareKeys } from '../compare/keys.ts'
import { exploreKeys } from '../explore/keys.ts'
import { fanoutKeys } from '../fanout/keys.ts'
import { hintKeys } from '../hints/keys.ts'
import { lwwKeys } from '../lww/keys.ts'
import { getPlayKeymap } from '../play/keys.ts'
import { getRunKeymap } from '../run/keys.ts'
import type { AppState } from '../state.ts'
import { getStudyKeymap } from '../study/keys.ts'
import { taskKeys } from '../task/keys.ts'
import { searchKeys, trackKeys } from '../track/keys.ts'
import { bind, type Keymap } from './keymap.ts'
import { interrupt, quit, scrolling } from './shared-bindings.ts'

const closeHelp = bind('esc ? enter', { kind: 'help', open: false }, 'Close this list', { label: 'close' })
const scrollHelp = scrolling.map((binding) =>
  binding.keys.includes('up') ? { ...binding, label: 'scroll', footerKeys: ['up', 'down'] } : binding,
)
const helpKeys: Keymap = { bindings: [closeHelp, ...scrollHelp, quit, interrupt] }

const screenKeymaps: Record<AppState['screen'], (state: AppState) => Keymap> = {
  track: ({ track }) => (track.searching ? searchKeys : trackKeys),
  task: () => taskKeys,
  run: getRunKeymap,
  play: getPlayKeymap,
  fanout: ({ fanout }) => fanoutKeys[fanout?.view ?? 'calculator'],
  compare: () => compareKeys,
  explore: () => exploreKeys,
  lww: () => lwwKeys,
  study: getStudyKeymap,
}

export function getKeymap(state: AppState): Keymap {
  return state.isHelpOpen ? helpKeys : getScreenKeymap(state)
}

/** Ignores the help overlay, which lists these keys. */
export function getScreenKeymap(state: AppState): Keymap {
  return state.hintLevel === undefined ? screenKeymaps[state.screen](state) : hintKeys
}
