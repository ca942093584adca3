/**
 * Finds the earliest window [from, from + `widthMs`) with the highest total weight, which defaults to the number of
 * messages. `messages` must be sorted by time.
 */
export function findBusiestWindow<T extends { event: { at: number } }>(
  messages: readonly T[],
  widthMs: number,
  weigh: (message: T) => number = () => 1,
): { from: number; total: number; messages: T[] } {
  let best = { from: 0, total: 0, start: 0, end: 0 }
  let end = 0
  let total = 0
  for (const [start, first] of messages.entries()) {
    const from = first.event.at
    for (
      let next = messages[end];
      next !== undefined && next.event.at < from + widthMs;
      next = messages[++end]
    ) {
      total += weigh(next)
    }
    if (total > best.total) best = { from, total, start, end }
    total -= weigh(first)
  }
  return { from: best.from, total: best.total, messages: messages.slice(best.start, best.end) }
}
