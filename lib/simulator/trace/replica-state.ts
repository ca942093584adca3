// Which node had which value, and when. Checks, tables and pictures all read this part of a trace's index.

import type { Value } from '../protocol/message.ts'
import type { EventOf, ReplicaRecord, TraceEvent } from './event.ts'

/** A half-open interval during which a node had a value, in simulated ms. `to` is Infinity while it still has the value. */
export type PresenceSpan = {
  from: number
  to: number
  /** The events at `from` and `to`, whose IDs order the changes of one instant. */
  startEvent: EventOf<'learn'>
  endEvent: EventOf<'forget' | 'crash'> | undefined
  /** The message, from a node or a client, that led to `startEvent`. */
  delivery: EventOf<'deliver'> | undefined
}

export type ValueReplicas = {
  value: Value
  record: ReplicaRecord | undefined
  /** By node, in the order in which the nodes first stored the value. */
  presence: Map<string, PresenceSpan[]>
  /** The start of each node's first span. */
  learned: Map<string, EventOf<'learn'>>
  /** The nodes whose last span is still open. */
  holders: Set<string>
}

/** Every value that a node has stored, in order of appearance. */
export type ReplicaState = Map<Value, ValueReplicas>

export function openSpan(state: ReplicaState, event: EventOf<'learn'>, events: TraceEvent[]): void {
  const { node, value, record, at } = event
  const replicas = state.getOrInsertComputed(value, () => ({
    value,
    record,
    presence: new Map(),
    learned: new Map(),
    holders: new Set(),
  }))
  const delivery = findCausingDelivery(event, events)
  const span = { from: at, to: Infinity, startEvent: event, endEvent: undefined, delivery }
  const earlier = replicas.presence.get(node)
  if (earlier) earlier.push(span)
  else {
    replicas.presence.set(node, [span])
    replicas.learned.set(node, event)
  }
  replicas.holders.add(node)
}

/** Does nothing if the node doesn't have the value. */
export function closeSpan(replicas: ValueReplicas | undefined, event: EventOf<'forget' | 'crash'>): void {
  const span = replicas?.presence.get(event.node)?.at(-1)
  if (span === undefined || span.endEvent) return
  span.to = event.at
  span.endEvent = event
  replicas?.holders.delete(event.node)
}

/** Whether the node had the span's value at the end of this instant. */
export const isOpenAt = ({ from, to }: PresenceSpan, at: number) => from <= at && at < to

/** Whether the node had the span's value just after this event. */
export function isOpenAfter({ startEvent, endEvent }: PresenceSpan, eventId: number): boolean {
  return startEvent.id <= eventId && (endEvent === undefined || eventId < endEvent.id)
}

/** Follows the chain of causes, through any timers, back to a delivery. */
export function findCausingDelivery(
  { cause }: TraceEvent,
  events: TraceEvent[],
): EventOf<'deliver'> | undefined {
  let event = events[cause ?? -1]
  while (event && event.kind !== 'deliver') event = events[event.cause ?? -1]
  return event
}
