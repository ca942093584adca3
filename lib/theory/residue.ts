/**
 * The fraction of nodes that a pushed rumor misses: the root s < 1 of s = e^(−(k + 1)(1 − s)) (Demers et al., 1987).
 * Assumes that the counter never resets and that only the first of several simultaneous contacts is useful.
 *
 * mathjs has no Lambert W or general root finder. The curve is convex, so Newton's method from 0 never overshoots.
 */
export function computeRumorResidue(k: number): number {
  let s = 0
  for (let step = 0; step < 100; step++) {
    const value = Math.exp(-(k + 1) * (1 - s))
    const next = s + (value - s) / (1 - (k + 1) * value)
    if (!(next > s)) break
    s = next
  }
  return s
}
