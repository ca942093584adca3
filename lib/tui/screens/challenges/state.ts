import type { ListedChallenge } from '../../../playground/challenges/list.ts'
import { createSlot } from '../../kit/store/slot.ts'

/** The statuses come from the track below this screen, which follows the learner's progress. */
export type ChallengesState = { challenges: ListedChallenge[]; selected: number }

export const challengesSlot = createSlot<ChallengesState>('challenges')
