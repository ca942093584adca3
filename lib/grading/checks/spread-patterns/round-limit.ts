import { valueKey } from '../../../simulator/protocol/message.ts'
import { runEndTime } from '../run.ts'
import { getOutgoingGossip } from './outgoing-gossip.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** How many of the longest pauses between two rounds must have passed since the last for it to be the last. */
const pauses = 3

/**
 * A value that went out again and again by a timer, in the same type of message, and then no more, though the run went on
 * for long. A receipt or a question that names the value is no other round of it.
 */
export function matchRoundLimit({ run, value, from }: PropagationStall): StallPattern | undefined {
  const key = valueKey(value)
  const sends = getOutgoingGossip(run, from).filter(({ keys }) => keys.has(key))
  const times = [...new Set(sends.map(({ event }) => event.at))]
  const isTimed = sends.every(
    ({ event: { at, cause } }) => at === times[0] || run.trace.events[cause ?? -1]?.kind === 'timer',
  )
  const { size: types } = new Set(sends.map(({ event }) => event.body.type))
  const last = times.at(-1)
  if (last === undefined || times.length < 2 || types > 1 || !isTimed) return undefined
  const longest = Math.max(...times.slice(1).map((at, index) => at - (times[index] ?? at)))
  return runEndTime(run) - last > pauses * longest ? { kind: 'few-rounds', times } : undefined
}
