/**
 * How the moments of a run are spread over the time and the width that it takes to show them: half of that passes
 * evenly, so that waiting looks like waiting, and half is shared out among the moments, so that a burst can be followed.
 * Ascending; `place` runs from 0 to 1, `at` is in simulated ms.
 */
export type Timeline = { place: number; at: number }[]

/** `moments` in any order, and as often as they come. */
export function buildTimeline(moments: number[]): Timeline {
  const ascending = [...new Set(moments)].sort((one, two) => one - two)
  const [first = 0] = ascending
  const length = (ascending.at(-1) ?? 0) - first
  if (length === 0) return [{ place: 1, at: first }]
  const each = 1 / (ascending.length - 1)
  return ascending.map((at, index) => {
    const isLast = index === ascending.length - 1
    return { place: isLast ? 1 : (at - first) / length / 2 + (index * each) / 2, at }
  })
}

/** The simulated moment that is shown at a place. */
export function positionToTime(timeline: Timeline, place: number): number {
  return between(timeline, 'place', 'at', place)
}

/** Where on the line a moment is; those before its beginning and after its end are there. */
export function timeToPosition(timeline: Timeline, at: number): number {
  return between(timeline, 'at', 'place', at)
}

/** The next stop after a moment or the last before it; the end on that side when there is none. */
export function findAdjacentKeyframe(timeline: Timeline, at: number, by: 1 | -1): number {
  const stops = timeline.map((stop) => stop.at)
  const found = by === 1 ? stops.find((stop) => stop > at) : stops.findLast((stop) => stop < at)
  return found ?? stops.at(by === 1 ? -1 : 0) ?? at
}

function between(timeline: Timeline, known: 'place' | 'at', asked: 'place' | 'at', given: number): number {
  const next = timeline.findIndex((stop) => stop[known] >= given)
  const [before, after] = [timeline[next - 1], timeline[next] ?? timeline.at(-1)]
  if (after === undefined) return 0
  // At a stop its own moment, to the last digit: what happens then has happened.
  if (before === undefined || given >= after[known]) return after[asked]
  const share = (given - before[known]) / (after[known] - before[known])
  return before[asked] + share * (after[asked] - before[asked])
}
