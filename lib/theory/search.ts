/** Exponential search for the smallest integer in [min, max] that passes a monotonic test. Returns null if none does. */
export function findSmallest(test: (value: number) => boolean, min: number, max: number): number | null {
  let [low, high] = [min - 1, min]
  while (!test(high)) {
    if (high === max) return null
    low = high
    high = Math.min(max, Math.max(1, 2 * high))
  }
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2)
    if (test(middle)) high = middle
    else low = middle
  }
  return high
}

/** Like `findSmallest`, but searches linearly from a guess. Returns undefined as soon as `test` does. */
export function findSmallestNear(
  guess: number,
  test: (value: number) => boolean | undefined,
  min: number,
  max: number,
): number | null | undefined {
  let candidate = guess
  for (let passes = test(candidate); passes !== true; passes = test(++candidate)) {
    if (passes === undefined) return undefined
    if (candidate === max) return null
  }
  while (candidate > min) {
    const previousPasses = test(candidate - 1)
    if (previousPasses === undefined) return undefined
    if (!previousPasses) break
    candidate--
  }
  return candidate
}
