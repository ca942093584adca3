import { type Body, isClient, type Json, type Value } from '../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import { renumberEvents } from '../../simulator/trace/renumber-events.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { findValuesInBody } from '../checks/values/values-in-message.ts'
import type { SetRequests } from './set-checker.ts'

/**
 * A test's trace with who learned what when. Nobody but clients asks a node in a test, so it's inferred: a value that a
 * read shows counts as known from the first message that brought it since the node's read before.
 */
export function inferPropagation(trace: Trace, { write, field, list }: SetRequests): Trace {
  const { plan, events } = trace
  const written = new Set<Json | undefined>(plan.operations.map(({ body }) => body[field]))
  const bodies = new Map<number, Body>()
  const nodes = new Map<string, { shown: Set<Value>; brought: Map<Value, TraceEvent> }>()
  const places = events.map((event) => [event])
  let id = events.length
  const add = (kind: 'learn' | 'forget', node: string, value: Value, by: TraceEvent) =>
    places[by.id]?.push({ kind, node, value, id: id++, at: by.at, cause: by.id })
  for (const event of events) {
    if (event.kind === 'start') nodes.set(event.node, { shown: new Set(), brought: new Map() })
    else if (event.kind === 'deliver') {
      const brought = nodes.get(event.dest)?.brought
      if (brought === undefined) continue
      for (const value of findValuesInBody(bodies.get(event.message) as Body, written))
        if (!brought.has(value)) brought.set(value, event)
    } else if (event.kind === 'send') {
      const { src, dest, body, message } = event
      bodies.set(message, body)
      const [before, values] = [nodes.get(src), body[list]]
      if (before === undefined || !isClient(dest) || !Array.isArray(values)) continue
      const shown = new Set(values.filter((value) => written.has(value)) as Value[])
      for (const value of shown)
        if (!before.shown.has(value)) add('learn', src, value, before.brought.get(value) ?? event)
      for (const value of before.shown) if (!shown.has(value)) add('forget', src, value, event)
      nodes.set(src, { shown, brought: new Map() })
    }
  }
  const contract = { [write]: { [field]: 'value' as const } }
  return { ...trace, plan: { ...plan, contract }, events: renumberEvents(places.flat()) }
}
