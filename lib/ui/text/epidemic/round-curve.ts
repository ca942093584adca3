import { renderCurve } from '../curve.ts'
import type { Canvas } from '../render-options.ts'

/** `informed[r]` is the number of informed nodes after round r. */
export function renderRoundCurve(
  informed: readonly number[],
  total: number,
  options: Canvas & { caption: string },
): string[] {
  const points = informed.map((pairs, at) => ({ at, pairs }))
  const until = Math.max(1, informed.length - 1)
  return renderCurve(points, { ...options, at: until, until, total, formatTick: (round) => `round ${round}` })
}
