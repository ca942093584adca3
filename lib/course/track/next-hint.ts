import type { Hint } from './task-text.ts'

/**
 * The hint that helps now: the first about what failed that has not been seen, else the first that has not; when all have
 * been seen, the last of them. Of the `failed` checks the one that matters most comes first.
 */
export function pickNextHint(
  hints: readonly Hint[],
  seen: readonly number[],
  failed: readonly { id: string }[],
): Hint | undefined {
  const left = hints.filter(({ level }) => !seen.includes(level))
  const about = (these: readonly Hint[]) =>
    failed.flatMap(({ id }) => these.filter(({ checks }) => checks.includes(id)))
  return about(left)[0] ?? left[0] ?? about(hints).at(-1) ?? hints.at(-1)
}
