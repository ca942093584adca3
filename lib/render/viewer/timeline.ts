/**
 * Maps simulated times (`at`, in ms) or slide numbers to playback positions (`position`, from 0 to 1). By default, half of
 * the length is proportional to time, so waits look long. The other half is split evenly between keyframes, so bursts
 * stay readable.
 */
export type Timeline = { position: number; at: number }[]

/** `times` may be unsorted and contain duplicates. `clockWeight` is the share of the length that is proportional to time. */
export function buildTimeline(times: number[], clockWeight = 0.5): Timeline {
  const sorted = [...new Set(times)].sort((a, b) => a - b)
  const [first = 0] = sorted
  const duration = (sorted.at(-1) ?? 0) - first
  if (duration === 0) return [{ position: 1, at: first }]
  const spacing = 1 / (sorted.length - 1)
  return sorted.map((at, index) => {
    const isLast = index === sorted.length - 1
    const position = clockWeight * ((at - first) / duration) + (1 - clockWeight) * index * spacing
    return { position: isLast ? 1 : position, at }
  })
}

export function positionToTime(timeline: Timeline, position: number): number {
  return interpolate(timeline, 'position', 'at', position)
}

/** Clamps times outside the timeline. */
export function timeToPosition(timeline: Timeline, at: number): number {
  return interpolate(timeline, 'at', 'position', at)
}

/** The next or previous keyframe, clamped to the ends of the timeline. */
export function findAdjacentKeyframe(timeline: Timeline, at: number, direction: 1 | -1): number {
  const times = timeline.map((keyframe) => keyframe.at)
  const found =
    direction === 1 ? times.find((keyframe) => keyframe > at) : times.findLast((keyframe) => keyframe < at)
  return found ?? times.at(direction === 1 ? -1 : 0) ?? at
}

function interpolate(
  timeline: Timeline,
  from: 'position' | 'at',
  to: 'position' | 'at',
  value: number,
): number {
  const next = timeline.findIndex((keyframe) => keyframe[from] >= value)
  const before = timeline[next - 1]
  const after = timeline[next] ?? timeline.at(-1)
  if (after === undefined) return 0
  // Return keyframes exactly, because a rounding error could hide their events.
  if (before === undefined || value >= after[from]) return after[to]
  const fraction = (value - before[from]) / (after[from] - before[from])
  return before[to] + fraction * (after[to] - before[to])
}
