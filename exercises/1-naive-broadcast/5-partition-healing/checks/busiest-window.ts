type Sample = { at: number; amount: number }

type Window = { from: number; total: number; items: number }

/** Finds the earliest window [from, from + `widthMs`) with the highest total. `items` must be sorted by time. */
export function findBusiestWindow(items: readonly Sample[], widthMs: number): Window {
  let best: Window = { from: 0, total: 0, items: 0 }
  let end = 0
  let total = 0
  for (const [start, { at, amount }] of items.entries()) {
    for (let next = items[end]; next !== undefined && next.at < at + widthMs; next = items[++end]) {
      total += next.amount
    }
    if (total > best.total) best = { from: at, total, items: end - start }
    total -= amount
  }
  return best
}
