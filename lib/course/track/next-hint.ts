import { limitsTag } from './limit-hint.ts'
import type { Hint } from './task-text.ts'

/** `threshold` is set if the check failed in a limit run. `cause` is the slug of its likely cause. */
export type HintedFailure = {
  id: string
  reason?: string | undefined
  threshold?: object | undefined
  cause?: string | undefined
}

export function isSpoiler({ step }: Hint): boolean {
  return step === 'code'
}

/** Whether this is a storm that broke the protocol check. That check's hints are all about replies to clients. */
export function lacksHints({ id, reason }: HintedFailure): boolean {
  return id === 'protocol' && reason === 'message-storm'
}

/**
 * The hints that name the likely cause, or else those of the check. A program that fails a limit run has passed the
 * ordinary runs, so it already does what the check's own hints advise.
 */
export function listHintsFor(hints: readonly Hint[], failure: HintedFailure): Hint[] {
  if (lacksHints(failure)) return []
  const listTagged = (tag = '') => hints.filter(({ checks }) => checks.includes(tag))
  if (failure.threshold) return listTagged(limitsTag)
  const aboutCause = listTagged(failure.cause)
  return aboutCause.length > 0 ? aboutCause : listTagged(failure.id)
}

/** A topic as `hint --topic` takes it, such as "hashing-a-set". */
export function toTopicName(topic: string): string {
  return topic
    .toLowerCase()
    .replaceAll("'", '')
    .replace(/[^a-z0-9]+/g, '-')
}

/**
 * Picks the first unseen hint about the failed checks, and then about the other checks. In both groups, code comes
 * last. Once all are seen, repeats the last relevant one. `seen` holds IDs, and `failed` is ordered most important first.
 */
export function pickNextHint(
  hints: readonly Hint[],
  seen: readonly string[],
  failed: readonly HintedFailure[],
): Hint | undefined {
  const relevant = putCodeLast(failed.flatMap((check) => listHintsFor(hints, check)))
  // An untouched stub has no failures, so a program that has some is past the hint on how to begin.
  const isUnderWay = failed.length > 0
  const rest = putCodeLast(isUnderWay ? hints.filter(({ checks }) => checks.length > 0) : hints)
  return [...relevant, ...rest].find(({ id }) => !seen.includes(id)) ?? relevant.at(-1) ?? rest.at(-1)
}

/** In the order they were shown. Leaves out the IDs of hints that the task no longer has. */
export function listSeenHints(hints: readonly Hint[], seen: readonly string[]): Hint[] {
  return seen.flatMap((id) => hints.filter((hint) => hint.id === id))
}

function putCodeLast(hints: readonly Hint[]): Hint[] {
  return [...hints.filter((hint) => !isSpoiler(hint)), ...hints.filter(isSpoiler)]
}
