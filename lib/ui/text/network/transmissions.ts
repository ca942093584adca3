import type { Json, Value } from '../../../simulator/protocol/message.ts'
import type { DropReason } from '../../../simulator/trace/event.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import { containsValue, type TraceIndex } from '../../../simulator/trace/trace-index.ts'

/** A message between two nodes that has the chosen value in it. One still on its way at the end has no `endsAt`. */
export type ValueTransmission = {
  message: number
  from: string
  to: string
  sentAt: number
  endsAt: number
  outcome: 'arrives' | DropReason
}

/** The numbers of the messages that have a value in them, those from and to clients too. */
export function findMessagesCarrying({ sent }: TraceIndex, value: Value, plan: Plan): Set<number> {
  const wanted = toPayloadValue(value, plan)
  return new Set(sent.flatMap(({ event }) => (containsValue(event.body, wanted) ? [event.message] : [])))
}

/** Of these messages those that one node sent another, in the order they were sent; without a choice all of them. */
export function listTransmissions(
  { serverMessages }: TraceIndex,
  messages: ReadonlySet<number> | undefined,
): ValueTransmission[] {
  return serverMessages
    .filter(({ event }) => event.src !== event.dest && (messages?.has(event.message) ?? true))
    .map(({ event, deliveries: [delivery], drops: [drop] }) => ({
      ...{ message: event.message, from: event.src, to: event.dest, sentAt: event.at },
      endsAt: (delivery ?? drop)?.at ?? Number.POSITIVE_INFINITY,
      outcome: delivery === undefined && drop !== undefined ? drop.reason : 'arrives',
    }))
}

/** Of a store the observer tells "key = value", and messages have the value alone. */
export function toPayloadValue(value: Value, { observe }: Plan): Value {
  if (observe === undefined || !('keys' in observe) || typeof value !== 'string') return value
  const held: Json = JSON.parse(value.slice(value.indexOf(' = ') + 3))
  return typeof held === 'string' || typeof held === 'number' ? held : value
}
