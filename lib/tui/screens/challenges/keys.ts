import { clamp } from 'es-toolkit/math'
import { addStatuses } from '../../../render/print/challenge-list.ts'
import { bind, type Keymap } from '../../kit/keys/keymap.ts'
import { appKeys, back, bindSelection } from '../../kit/keys/shared-bindings.ts'
import type { AppState } from '../../kit/store/state.ts'
import { listTrackEntries } from '../track/state.ts'
import { type ChallengesState, challengesSlot } from './state.ts'

export const listEntries = ({ challenges }: ChallengesState, state: AppState) =>
  addStatuses(challenges, listTrackEntries(state))

export function getChallengesKeymap(screen: ChallengesState, state: AppState): Keymap {
  const entry = listEntries(screen, state)[screen.selected]
  const own = entry && [
    bind(
      'open',
      { kind: 'challenge', task: entry.task, slug: entry.spec.slug },
      'Play this challenge',
      'play',
    ),
  ]
  return {
    bindings: [
      ...(own ?? []),
      back,
      ...bindSelection((by) =>
        challengesSlot.update(({ challenges, selected }) => ({
          selected: clamp(selected + by, 0, challenges.length - 1),
        })),
      ),
      ...appKeys,
    ],
  }
}
