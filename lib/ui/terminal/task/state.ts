import type { Task } from '../../../course/track/task.ts'
import type { TaskSections } from '../../../course/track/task-sections.ts'
import type { Hint } from '../../../course/track/task-text.ts'
import type { TaskProgressSummary } from '../services.ts'

/** A task that is open: its text, and how much of it is seen. */
export type TaskState = {
  task: Task
  file: string
  text: TaskSections
  /** Whether the details are shown, and not the overview. */
  isDetailed: boolean
  hints: Hint[]
  progress: TaskProgressSummary
  watching: boolean
  scroll: number
}
