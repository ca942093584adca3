import { getActionListKeymap, listActions } from '../actions/list.ts'
import { getFanoutKeymap } from '../fanout/keys.ts'
import { hintKeys } from '../hints/keys.ts'
import { lwwKeys } from '../lww/keys.ts'
import { getPlayKeymap } from '../play/keys.ts'
import { getRunKeymap } from '../run/keys.ts'
import type { AppState } from '../state.ts'
import { getStudyKeymap } from '../study/keys.ts'
import { getTaskKeymap } from '../task/keys.ts'
import { searchKeys, trackKeys } from '../track/keys.ts'
import { bind, type Keymap } from './keymap.ts'
import { scrolling } from './shared-bindings.ts'

const closeHelp = bind('back', { kind: 'help', open: false }, 'Close the help', { label: 'close' })
const helpKeys: Keymap = { bindings: [closeHelp, { ...closeHelp, meaning: 'quit', label: '' }, ...scrolling] }

const screenKeymaps: Record<AppState['screen'], (state: AppState) => Keymap> = {
  track: ({ track }) => (track.searching ? searchKeys : trackKeys),
  task: getTaskKeymap,
  run: getRunKeymap,
  play: getPlayKeymap,
  fanout: getFanoutKeymap,
  lww: () => lwwKeys,
  study: getStudyKeymap,
}

export function getKeymap(state: AppState): Keymap {
  if (state.isHelpOpen) return helpKeys
  const keymap = getScreenKeymap(state)
  return state.actionList ? getActionListKeymap(state.actionList, listActions(keymap, state).length) : keymap
}

/** Ignores the help and the action list, which show these bindings. */
export function getScreenKeymap(state: AppState): Keymap {
  return state.hintLevel === undefined ? screenKeymaps[state.screen](state) : hintKeys
}
