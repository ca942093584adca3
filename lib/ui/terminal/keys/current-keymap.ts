import { exploreKeys } from '../explore/keys.ts'
import { fanoutKeys } from '../fanout/keys.ts'
import { helpKeys } from '../help/keys.ts'
import { hintKeys } from '../hints/keys.ts'
import { lwwKeys } from '../lww/keys.ts'
import { orderKeys } from '../order/keys.ts'
import { getRunKeymap } from '../run/keys.ts'
import type { AppState } from '../state.ts'
import { getStudyKeymap } from '../study/keys.ts'
import { taskKeys } from '../task/keys.ts'
import { searchKeys, trackKeys } from '../track/keys.ts'
import type { Keymap } from './keymap.ts'

export function getKeymap(state: AppState): Keymap {
  return state.isHelpOpen ? helpKeys : getScreenKeymap(state)
}

/** Ignores the help overlay, which lists these keys. */
export function getScreenKeymap(state: AppState): Keymap {
  const { screen, track, fanout } = state
  if (state.hintLevel !== undefined) return hintKeys
  switch (screen) {
    case 'track':
      return track.searching ? searchKeys : trackKeys
    case 'task':
      return taskKeys
    case 'run':
      return getRunKeymap(state)
    case 'fanout':
      return fanoutKeys[fanout?.view ?? 'calculator']
    case 'explore':
      return exploreKeys
    case 'lww':
      return lwwKeys
    case 'order':
      return orderKeys
    case 'study':
      return getStudyKeymap(state)
  }
}
