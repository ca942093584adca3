import { renderCurve } from '../curve.ts'
import type { Canvas } from '../render-options.ts'

/** The curve of how many are informed after 0, 1, … rounds. */
export function renderRoundCurve(
  informed: readonly number[],
  total: number,
  options: Canvas & { caption: string },
): string[] {
  const points = informed.map((pairs, at) => ({ at, pairs }))
  const until = Math.max(1, informed.length - 1)
  return renderCurve(points, { ...options, at: until, until, total, formatTick: (round) => `round ${round}` })
}
