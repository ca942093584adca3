import { findValuesInBody } from '../../../rules/checks/values-in-message.ts'
import { type Body, isClient, type Json, type Value } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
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
  for (const event of events) {
    if (event.kind === 'start') nodes.set(event.node, { lastRead: new Set(), deliveries: new Map() })
    else if (event.kind === 'deliver') {
      const deliveries = nodes.get(event.dest)?.deliveries
      if (deliveries === undefined) continue
      for (const value of findValuesInBody(bodies.get(event.message) as Body, written))
        if (!deliveries.has(value)) deliveries.set(value, event)
    } else if (event.kind === 'send') {
      const { src, dest, body, message } = event
      bodies.set(message, body)
      const state = nodes.get(src)
      const values = body[list]
      if (state === undefined || !isClient(dest) || !Array.isArray(values)) continue
      const lastRead = new Set(values.filter((value) => written.has(value)) as Value[])
      for (const value of lastRead)
        if (!state.lastRead.has(value)) insertEvent('learn', src, value, state.deliveries.get(value) ?? event)
      for (const value of state.lastRead) if (!lastRead.has(value)) insertEvent('forget', src, value, event)
      nodes.set(src, { lastRead, deliveries: new Map() })
    }
  }
  const contract = { [write]: { [field]: 'value' as const } }
  return { ...trace, plan: { ...plan, contract }, events: renumberEvents(eventGroups.flat()) }
}
