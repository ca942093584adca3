import { findValuesInBody } from '../../../rules/checks/values-in-message.ts'
import { type Body, isClient, type Json, type Value } from '../../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { renumberEvents } from '../processes/renumber-events.ts'
import type { SetRequests } from './set-checker.ts'

/**
 * Adds `learn` and `forget` events to a test's trace. Tests don't observe node state, so it's inferred from client reads:
 * a node learned a value from the first message that delivered it since the node's previous read.
 */
export function inferPropagation(trace: Trace, { write, field, list }: SetRequests): Trace {
  const { plan, events } = trace
  const written = new Set<Json | undefined>(plan.operations.map(({ body }) => body[field]))
  const bodies = new Map<number, Body>()
  const nodes = new Map<string, { lastRead: Set<Value>; deliveries: Map<Value, TraceEvent> }>()
  const eventGroups = events.map((event) => [event])
  let nextId = events.length
  const insertEvent = (kind: 'learn' | 'forget', node: string, value: Value, cause: TraceEvent) =>
    eventGroups[cause.id]?.push({ kind, node, value, id: nextId++, at: cause.at, cause: cause.id })

  function noteDelivery(delivery: EventOf<'deliver'>): void {
    const deliveries = nodes.get(delivery.dest)?.deliveries
    if (deliveries === undefined) return
    for (const value of findValuesInBody(bodies.get(delivery.message) as Body, written))
      if (!deliveries.has(value)) deliveries.set(value, delivery)
  }

  /** If the reply is to a read, inserts an event for each difference from the node's previous one. */
  function noteReply(reply: EventOf<'send'>): void {
    const { src, body } = reply
    const state = nodes.get(src)
    const values = body[list]
    if (state === undefined || !Array.isArray(values)) return
    const read = new Set(values.filter((value) => written.has(value)) as Value[])
    for (const value of read)
      if (!state.lastRead.has(value)) insertEvent('learn', src, value, state.deliveries.get(value) ?? reply)
    for (const value of state.lastRead) if (!read.has(value)) insertEvent('forget', src, value, reply)
    nodes.set(src, { lastRead: read, deliveries: new Map() })
  }

  for (const event of events) {
    if (event.kind === 'start') nodes.set(event.node, { lastRead: new Set(), deliveries: new Map() })
    else if (event.kind === 'deliver') noteDelivery(event)
    else if (event.kind === 'send') {
      bodies.set(event.message, event.body)
      if (isClient(event.dest)) noteReply(event)
    }
  }
  const contract = { [write]: { [field]: 'value' as const } }
  return { ...trace, plan: { ...plan, contract }, events: renumberEvents(eventGroups.flat()) }
}
