import type { Task } from '../../../course/track/task.ts'
import type { TaskSections } from '../../../course/track/task-sections.ts'
import type { Hint } from '../../../course/track/task-text.ts'
import type { TaskProgressSummary } from '../services.ts'

export type TaskState = {
  task: Task
  file: string
  text: TaskSections
  /** Whether the details replace the overview. */
  isDetailed: boolean
  hints: Hint[]
  progress: TaskProgressSummary
  watching: boolean
  /** An earlier task whose code can replace this task's untouched stub. */
  startingPoint?: Task | undefined
}
