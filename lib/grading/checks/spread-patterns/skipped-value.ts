import { type Value, valueKey } from '../../../simulator/protocol/message.ts'
import { getOutgoingGossip } from './outgoing-gossip.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** Matches if the value was never sent, and the next batch either was full or carried a newer value. */
export function matchSkippedValue({
  run,
  value,
  from,
  startEvent,
  learnedFrom,
}: PropagationStall): StallPattern | undefined {
  const key = valueKey(value)
  const gossip = getOutgoingGossip(run, from)
  const next = gossip.find(
    ({ event, keys, isAmbiguous }) =>
      event.id > startEvent.id && event.dest !== learnedFrom && (isAmbiguous || keys.size > 0),
  )
  if (next === undefined || next.isAmbiguous || gossip.some(({ keys }) => keys.has(key))) return undefined
  const { event, keys } = next
  const newer = [...keys].find(
    (other) => (run.index.replicaState.get(other)?.learned.get(from)?.id ?? 0) > startEvent.id,
  )
  const maxBatchSize = Math.max(...gossip.map((message) => message.keys.size))
  if (newer === undefined && (keys.size < 2 || keys.size < maxBatchSize)) return undefined
  return {
    kind: 'skipped-value',
    at: event.at,
    type: event.body.type,
    values: keys.size,
    newerValue: newer === undefined ? undefined : (JSON.parse(newer) as Value),
  }
}
