import type { Task } from '../../../course/track/task.ts'
import type { LiveRun } from '../../../runtime/sandbox/live-run.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { PlaygroundSetup, PlayState, SavedFile } from '../state/play.ts'

export type PlaygroundServices = {
  /** Sets up the learner's program, with a new cluster or else at a point in a graded run. */
  load(task: Task, run?: { plan: Plan; at: number }): Promise<PlaygroundSetup>
  build(file: string): Promise<{ run: LiveRun } | { problem: NonNullable<PlayState['problem']> }>
  /** Writes the plan to a new file. */
  save(playground: { task: Task; plan: Plan; file: string; isReference: boolean }): Promise<SavedFile>
}
