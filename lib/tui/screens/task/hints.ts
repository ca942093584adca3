import { isHintFor, pickNextHint } from '../../../course/track/next-hint.ts'
import type { Hint } from '../../../course/track/task-text.ts'
import { listFailedChecks } from '../run/failures.ts'
import type { TaskState } from './state.ts'

export function getNextHint({ hints, progress, run }: TaskState): Hint | undefined {
  return pickNextHint(hints, progress.hints, listFailedChecks(run))
}

/** Reopening the hints doesn't use up a new one, unless it's the first about the current failure. */
export function getOpeningHint(task: TaskState): Hint | undefined {
  const [failed] = listFailedChecks(task.run)
  const next = getNextHint(task)
  const seen = task.progress.hints.flatMap((level) => task.hints[level - 1] ?? [])
  const isRelevant = (hint: Hint) => failed !== undefined && isHintFor(hint, failed)
  const lastRelevant = seen.findLast(isRelevant)
  if (lastRelevant) return lastRelevant
  if (next && isRelevant(next)) return next
  return seen.at(-1) ?? next
}
