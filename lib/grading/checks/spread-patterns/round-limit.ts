import { valueKey } from '../../../simulator/protocol/message.ts'
import { getOutgoingGossip } from './outgoing-gossip.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** Gossip counts as stopped after this multiple of the longest gap between rounds. */
const gapMultiplier = 3

/**
 * Matches if a timer sent the value for a few rounds and then stopped well before the run ended.
 * The messages must share one type, so that an ack or digest that mentions the value isn't counted as a round.
 */
export function matchRoundLimit({ run, value, from }: PropagationStall): StallPattern | undefined {
  const key = valueKey(value)
  const sends = getOutgoingGossip(run, from).filter(({ keys }) => keys.has(key))
  const times = [...new Set(sends.map(({ event }) => event.at))]
  const isTimerDriven = sends.every(
    ({ event: { at, cause } }) => at === times[0] || run.trace.events[cause ?? -1]?.kind === 'timer',
  )
  const { size: types } = new Set(sends.map(({ event }) => event.body.type))
  const last = times.at(-1)
  if (last === undefined || times.length < 2 || types > 1 || !isTimerDriven) return undefined
  const longestGap = Math.max(...times.slice(1).map((at, index) => at - (times[index] ?? at)))
  return run.endsAt - last > gapMultiplier * longestGap ? { kind: 'round-limit', times } : undefined
}
