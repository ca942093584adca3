import { epochMs } from '../../simulator/trace/clock.ts'
import type { RequestSlot } from './request-slots.ts'

const nextUnsignedWrap = Math.ceil(epochMs / 2 ** 32) * 2 ** 32

/** The Unix times, in ms, at which a truncated clock jumps back: every field of a date, a signed and an unsigned 32-bit integer. */
const rollovers = [Date.UTC(2027, 0), nextUnsignedWrap + 2 ** 31, nextUnsignedWrap]

/** The Unix time at which a generated run starts. Most runs reach a rollover halfway through their requests. */
export function chooseStartDate(seed: number, slots: RequestSlot[]): number {
  const position = seed % 10
  // Most programs fail in the first runs, whose timestamps should be easy to read.
  if (position === 1 || position === 2) return epochMs
  const halfwayAt = slots[Math.floor(slots.length / 2)]?.at ?? 0
  return (rollovers[position % rollovers.length] as number) - Math.floor(halfwayAt)
}
