import { type Value, valueKey } from '../../../simulator/protocol/message.ts'
import { getOutgoingGossip } from './outgoing-gossip.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/**
 * The next message with values left without this one, though all the others in it had come before: a full list that
 * left no room, or one that had come only later, and took its place.
 */
export function matchSkippedValue({
  run,
  value,
  from,
  since,
  learnedFrom,
}: PropagationStall): StallPattern | undefined {
  const key = valueKey(value)
  const talk = getOutgoingGossip(run, from)
  const next = talk.find(
    ({ event, keys, isAmbiguous }) =>
      event.id > since.id && event.dest !== learnedFrom && (isAmbiguous || keys.size > 0),
  )
  if (next === undefined || next.isAmbiguous || talk.some(({ keys }) => keys.has(key))) return undefined
  const { event, keys } = next
  const newer = [...keys].find(
    (other) => (run.index.replicaState.get(other)?.learned.get(from)?.id ?? 0) > since.id,
  )
  const most = Math.max(...talk.map((one) => one.keys.size))
  if (newer === undefined && (keys.size < 2 || keys.size < most)) return undefined
  return {
    kind: 'passed-over',
    at: event.at,
    type: event.body.type,
    values: keys.size,
    newer: newer === undefined ? undefined : (JSON.parse(newer) as Value),
  }
}
