import { addStatuses } from '../../../render/print/challenge-list.ts'
import { bind, type Keymap } from '../../kit/keys/keymap.ts'
import { appKeys, back, bindSelection } from '../../kit/keys/shared-bindings.ts'
import { type AppState, findScreen } from '../../kit/store/state.ts'
import { bindRepair } from '../task/bindings.ts'
import type { ChallengesState } from './state.ts'

export const listEntries = ({ challenges }: ChallengesState, state: AppState) =>
  addStatuses(challenges, findScreen(state, 'track')?.entries ?? [])

export function getChallengesKeymap(screen: ChallengesState, state: AppState): Keymap {
  const entry = listEntries(screen, state)[screen.selected]
  const own = entry && [
    bind(
      'open',
      { kind: 'challenge', task: entry.task, slug: entry.spec.slug },
      'Play this challenge',
      'play',
    ),
    bindRepair(entry.task, entry.spec, entry.status !== 'unbroken'),
  ]
  return { bindings: [...(own ?? []), back, ...bindSelection('challenges-select'), ...appKeys] }
}
