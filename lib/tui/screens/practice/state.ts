import { findNextSitting, listRevisits, type Revisit, type Sitting } from '../../../course/study/sitting.ts'
import type { Task } from '../../../course/track/task.ts'
import type { ListedChallenge } from '../../../playground/challenges/list.ts'
import { createSlot } from '../../kit/store/slot.ts'

export type PracticeState = {
  sitting: Sitting
  tasks: readonly Task[]
  challenges: ListedChallenge[]
  /** An index into the key points, or the summary's choices. */
  selected: number
}

export const practiceSlot = createSlot<PracticeState>('practice')

export type SummaryChoice = { kind: 'more'; sitting: Sitting } | { kind: 'revisit'; revisit: Revisit }

export function listSummaryChoices({ sitting, tasks, challenges }: PracticeState): SummaryChoice[] {
  const revisits = listRevisits(sitting, tasks, challenges).map(
    (revisit) => ({ kind: 'revisit', revisit }) as const,
  )
  const next = findNextSitting(sitting)
  return next ? [{ kind: 'more', sitting: next }, ...revisits] : revisits
}
