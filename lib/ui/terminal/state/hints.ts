import { orderHints, pickNextHint } from '../../../course/track/next-hint.ts'
import type { Hint } from '../../../course/track/task-text.ts'
import type { AppState } from './app.ts'
import { listFailedChecks } from './run-failures.ts'

export function isHintRevealed({ task, hintLevel }: AppState): boolean {
  return task?.progress.hints.some((level) => level === hintLevel) ?? false
}

/** Reopening the hints doesn't use up a new one, unless it's the first about the current failure. */
export function chooseHint({ task, run, hintLevel }: AppState): Hint | undefined {
  if (!task) return undefined
  const failed = listFailedChecks(run)
  const next = pickNextHint(task.hints, task.progress.hints, failed)
  if (hintLevel !== undefined) return next
  const seen = task.progress.hints.flatMap((level) => task.hints[level - 1] ?? [])
  const isRelevant = ({ checks }: Hint) => checks.some((id) => id === failed[0]?.id)
  return seen.findLast(isRelevant) ?? (next && isRelevant(next) ? next : (seen.at(-1) ?? next))
}

export function listHints({ task, run }: AppState): Hint[] {
  return task ? orderHints(task.hints, task.progress.hints, listFailedChecks(run)) : []
}
