import type { AppState } from '../state/app.ts'
import { getActionListKeymap, listActions } from './actions.ts'
import { endingKeys } from './ending.ts'
import { getFanoutKeymap } from './fanout.ts'
import { hintKeys } from './hints.ts'
import { bind, type Keymap } from './keymap.ts'
import { lwwKeys } from './lww.ts'
import { getPlayKeymap } from './play.ts'
import { getRunKeymap } from './run.ts'
import { scrolling } from './shared-bindings.ts'
import { getStudyKeymap } from './study.ts'
import { getTaskKeymap } from './task.ts'
import { searchKeys, trackKeys } from './track.ts'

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
  ending: () => endingKeys,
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
