import type { ListedChallenge } from '../../../playground/challenges/list.ts'
import { createSlot } from '../../kit/store/slot.ts'

/** The statuses come from the track below this screen, which follows the learner's progress. */
export type ChallengesState = { challenges: ListedChallenge[]; selected: number }

export type ChallengesAction = { kind: 'challenges-select'; by: number }

export const challengesSlot = createSlot('challenges', reduceChallenges)

function reduceChallenges({ challenges, selected }: ChallengesState, { by }: ChallengesAction) {
  return { selected: Math.max(0, Math.min(challenges.length - 1, selected + by)) }
}
