import { formatHintTitle, type Hint } from '../../course/track/task-text.ts'

/** Lists the ways in which a task's hints fail to climb from a nudge, through the approach, to any code. */
export function lintHints(hints: readonly Hint[], checks: readonly { id: string }[]): string[] {
  const checkIds = new Set(checks.map(({ id }) => id))
  return [
    ...hints.flatMap((hint) => lintHint(hint, hints)),
    ...[...checkIds]
      .filter((id) => !startsGently(hints.filter((hint) => hint.checks.includes(id))))
      .map((id) => `The first topic for "${id}" in hints.md needs a "### Nudge" and an "### Approach".`),
  ]
}

function startsGently([first, second]: Hint[]): boolean {
  return first?.step === 'nudge' && second?.step === 'approach'
}

function lintHint(hint: Hint, hints: readonly Hint[]): string[] {
  const { id, level, step, checks, text } = hint
  const name = `"${formatHintTitle(hint)}" in hints.md`
  // An approach may have a diagram, which is a block without a language.
  const hasEarlyCode = step === 'nudge' ? text.includes('```') : step === 'approach' && /```\w/.test(text)
  const saysHowToBegin = level === 1 || /^Start (with|by|from)\b/.test(text)
  return [
    hasEarlyCode && `${name} has a listing. Move it under "### Code".`,
    saysHowToBegin &&
      checks.length > 0 &&
      `${name} answers a failed check. Say how to begin in a first topic that has no check IDs.`,
    hints.some((other) => other.id === id && other.level < level) &&
      `${name} appears twice. Rename one topic.`,
  ].filter((warning) => warning !== false)
}
