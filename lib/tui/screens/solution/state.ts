import type { Task } from '../../../course/track/task.ts'
import type { Intent } from '../../kit/keys/keymap.ts'
import type { SolutionSources } from '../../kit/store/services.ts'
import { createSlot } from '../../kit/store/slot.ts'

export const solutionSlot = createSlot<SolutionSources>('solution')

export const revealSolution = (task: Task): Intent => ({
  kind: 'solution',
  perform: ({ services, dispatch }) => dispatch(solutionSlot.push(services.revealSolution(task))),
})
