import type { Task } from '../../../course/track/task.ts'
import type { ProgramExploration } from '../../../grading/grade/explore-program.ts'
import type { ExplorationProgress } from '../../../grading/grade/explore-sizes.ts'
import { formatError } from '../format-error.ts'
import type { TuiServices } from '../services.ts'

export type ExploreState = ProgramExploration & { progress?: ExplorationProgress; error?: string }

type ExploreAction = { kind: 'explore-start' } | { kind: 'explore-update'; changes: ExploreState }

/** Opens the explore screen and starts the model checker. Returns a function that cancels it. */
export function startSearch(services: TuiServices, task: Task, dispatch: (action: ExploreAction) => void) {
  const controller = new AbortController()
  const update = (changes: ExploreState) => {
    if (!controller.signal.aborted) dispatch({ kind: 'explore-update', changes })
  }
  dispatch({ kind: 'explore-start' })
  services
    .explore(task, (progress) => update({ progress }), controller.signal)
    .then(update, (error: unknown) => update({ error: formatError(error) }))
  return () => controller.abort()
}
