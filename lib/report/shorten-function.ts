// Apart from explanation.ts, so that grading doesn't have to load zod.

/** Of a function with more than `max` lines, keeps its start, its end, and the lines around `keyLine`. */
export function shortenFunction<Line extends { line: number }>(
  lines: Line[],
  keyLine: number,
  max: number,
): Line[] {
  if (lines.length <= max) return lines
  const reach = max / 4
  return lines.filter(
    ({ line }, index) => index < reach || index >= lines.length - reach || Math.abs(line - keyLine) < reach,
  )
}
