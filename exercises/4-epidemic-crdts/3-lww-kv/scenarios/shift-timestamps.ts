import { type Body, epochMs } from '#trace'

/** Lower timestamps, such as 9 and 10, test numeric comparison and aren't dates. */
const earliestDate = 1e9

/** Rebases a request's timestamps from the simulator's epoch to `dateMs`, for real-time runs. */
export function shiftTimestamps(request: Body, dateMs: number): Body {
  const seconds = Math.round((dateMs - epochMs) / 1000)
  return JSON.parse(JSON.stringify(request), (field, value) =>
    field === 'ts' && typeof value === 'number' && value > earliestDate ? value + seconds : value,
  )
}
