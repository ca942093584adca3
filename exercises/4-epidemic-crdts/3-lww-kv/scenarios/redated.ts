import { type Body, epochMs } from '#trace'

/** Smaller timestamps are there to be compared as numbers, and aren't dates. */
const earliestDate = 1e9

/** A request whose entries are as far from `dateMs` as they were from the simulation's date. */
export function redated(request: Body, dateMs: number): Body {
  const seconds = Math.round((dateMs - epochMs) / 1000)
  return JSON.parse(JSON.stringify(request), (field, value) =>
    field === 'ts' && typeof value === 'number' && value > earliestDate ? value + seconds : value,
  )
}
