import type { Value } from '../../../simulator/protocol/message.ts'
import type { DropReason } from '../../../simulator/trace/event.ts'
import { containsValue, type TraceIndex } from '../../../simulator/trace/trace-index.ts'
import type { PropagatedValue } from '../propagation/propagation.ts'

/** A message between two nodes. `endsAt` is Infinity if it's still in flight when the run ends. */
export type ValueTransmission = {
  from: string
  to: string
  sentAt: number
  endsAt: number
  outcome: 'arrives' | DropReason
}

/** Returns message numbers, including client traffic. */
export function findMessagesCarrying({ sent }: TraceIndex, value: PropagatedValue): Set<number> {
  const payload = toPayloadValue(value)
  return new Set(sent.flatMap(({ event }) => (containsValue(event.body, payload) ? [event.message] : [])))
}

/** Node-to-node messages in send order, restricted to `messages` if given. */
export function listTransmissions(
  { serverMessages }: TraceIndex,
  messages: ReadonlySet<number> | undefined,
): ValueTransmission[] {
  return serverMessages
    .filter(({ event }) => event.src !== event.dest && (messages?.has(event.message) ?? true))
    .map(({ event, deliveries: [delivery], drops: [drop] }) => ({
      from: event.src,
      to: event.dest,
      sentAt: event.at,
      endsAt: (delivery ?? drop)?.at ?? Number.POSITIVE_INFINITY,
      outcome: delivery === undefined && drop !== undefined ? drop.reason : 'arrives',
    }))
}

/** The value to look for in message bodies. For a store entry, that's the stored value rather than its ID. */
export function toPayloadValue({ value, record }: Pick<PropagatedValue, 'value' | 'record'>): Value {
  const stored = record?.value
  return typeof stored === 'string' || typeof stored === 'number' ? stored : value
}
