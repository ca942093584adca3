import { epochMs } from '../../simulator/trace/clock.ts'
import type { RequestSlot } from './request-slots.ts'

const nextUnsignedWrap = Math.ceil(epochMs / 2 ** 32) * 2 ** 32

/** The Unix times, in ms, at which a truncated clock jumps back: every field of a date, a signed and an unsigned 32-bit integer. */
const rollovers = { year: Date.UTC(2027, 0), int32: nextUnsignedWrap + 2 ** 31, uint32: nextUnsignedWrap }

export type Rollover = keyof typeof rollovers

/** The Unix time at which a generated run starts. Without a rollover, its timestamps are easy to read. */
export function chooseStartDate(rollover: Rollover | undefined, slots: RequestSlot[]): number {
  if (rollover === undefined) return epochMs
  const halfwayAt = slots[Math.floor(slots.length / 2)]?.at ?? 0
  return rollovers[rollover] - Math.floor(halfwayAt)
}
