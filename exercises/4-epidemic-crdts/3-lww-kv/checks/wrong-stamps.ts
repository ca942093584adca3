import { formatTime, formatValue, type Run } from '#checks'
import { createClockReader } from '#trace'
import { compareEntries, entryText } from './entry-order.ts'
import { Showing } from './shown-entries.ts'
import { type Beaten, beatenWrites } from './writes-win.ts'

/** A clock is read in whole milliseconds, and a ts may be a little more. */
export const sameSeconds = 0.002

export function stamped(run: Run, isSuch: (beaten: Beaten, clock: number) => boolean): string | undefined {
  const clock = createClockReader(run.trace)
  const clockOf = ({ write }: Beaten) => clock(write.at, write.arrival) / 1000
  const showing = new Showing(run)
  const such = beatenWrites(showing).filter((one) => isSuch(one, clockOf(one)))
  const beaten = such.find((one) => !isSame(one)) ?? such[0]
  // Where answers say another ts than is held, they prove nothing.
  if (beaten === undefined || showing.entries.misdated.length > 0) return undefined
  const { write, by } = beaten
  const { at, key, entry, answered } = write
  const outcome = isSame(beaten) ? 'and with the same ts neither is the later one' : 'and that wins'
  return `At ${formatTime(answered.at)}, when its clock said ${clockOf(beaten).toFixed(3)} s, ${at} gave ${formatValue(key)} = ${formatValue(entry.value)} the ts ${entry.ts}. It had ${entryText(by.entry)} already, ${outcome}.`
}

function isSame({ write, by }: Beaten): boolean {
  return compareEntries(write.entry, by.entry) === 0
}
