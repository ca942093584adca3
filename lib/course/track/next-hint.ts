import type { Hint } from './task-text.ts'

/**
 * Picks the first unseen hint, preferring hints about failed checks. Once all are seen, repeats the last one.
 * `failed` is ordered most important first.
 */
export function pickNextHint(
  hints: readonly Hint[],
  seen: readonly number[],
  failed: readonly { id: string }[],
): Hint | undefined {
  const unseen = hints.filter(({ level }) => !seen.includes(level))
  const filterRelevant = (candidates: readonly Hint[]) =>
    failed.flatMap(({ id }) => candidates.filter(({ checks }) => checks.includes(id)))
  return filterRelevant(unseen)[0] ?? unseen[0] ?? filterRelevant(hints).at(-1) ?? hints.at(-1)
}

/** Seen hints in the order they were shown, then the rest in the order they would be shown. This order numbers them. */
export function orderHints(
  hints: readonly Hint[],
  seen: readonly number[],
  failed: readonly { id: string }[],
): Hint[] {
  const levels = new Set(seen.filter((level) => hints[level - 1]))
  while (levels.size < hints.length) levels.add(pickNextHint(hints, [...levels], failed)?.level ?? 0)
  return [...levels].flatMap((level) => hints[level - 1] ?? [])
}
