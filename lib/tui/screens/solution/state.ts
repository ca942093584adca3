import type { Task } from '../../../course/track/task.ts'
import type { Intent } from '../../kit/keys/keymap.ts'
import type { SolutionSources } from '../../kit/store/services.ts'
import { createSlot } from '../../kit/store/slot.ts'

/** `index` selects one of the designs. */
export type SolutionState = SolutionSources & { index: number }

export const solutionSlot = createSlot<SolutionState>('solution')

export const revealSolution = (task: Task): Intent => ({
  kind: 'solution',
  perform: ({ services, dispatch }) =>
    dispatch(solutionSlot.push({ ...services.revealSolution(task), index: 0 })),
})
