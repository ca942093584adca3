/** Whole milliseconds and the nanoseconds since then. The sum wouldn't fit in a double. */
export type PreciseTime = { ms: number; nanos: number }

/** Handlers take no simulated time, so each reading advances the clock instead. */
const nanosPerReading = 1000

/**
 * A wall clock that, like a real one, never returns the same timestamp twice, even to different processes.
 * Programs rely on that for IDs and seeds.
 */
export function createNanosecondClock(
  pid: number,
  readMs: () => number,
  initialNanos = 0,
): () => PreciseTime {
  let ms = readMs()
  let nanos = initialNanos
  return () => {
    const nowMs = readMs()
    const carried = nowMs < ms ? 0 : nanos - (nowMs - ms) * 1e6 + nanosPerReading
    ms = nowMs
    nanos = Math.max(carried, Math.round((performance.now() % 1) * 1000) * 1000)
    return { ms: ms + Math.floor(nanos / 1e6), nanos: (nanos % 1e6) + (pid % nanosPerReading) }
  }
}
