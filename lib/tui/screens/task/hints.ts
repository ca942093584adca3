import { listHintsFor, listSeenHints, pickNextHint } from '../../../course/track/next-hint.ts'
import type { Hint } from '../../../course/track/task-text.ts'
import { listFailedChecks } from '../run/failures.ts'
import type { TaskState } from './state.ts'

export function getNextHint({ hints, progress, run }: TaskState): Hint | undefined {
  return pickNextHint(hints, progress.hints, listFailedChecks(run))
}

/** Reopening the hints doesn't use up a new one, unless it's the first about the current failure. */
export function getOpeningHint(task: TaskState): Hint | undefined {
  const [failed] = listFailedChecks(task.run)
  const seen = listSeenHints(task.hints, task.progress.hints)
  const relevant = failed ? listHintsFor(task.hints, failed) : []
  const [nudge] = relevant
  if (nudge === undefined) return seen.at(-1) ?? getNextHint(task)
  return seen.includes(nudge) ? seen.findLast((hint) => relevant.includes(hint)) : nudge
}
