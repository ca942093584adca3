import { type Body, isClient } from '../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import type { ObserverConfig } from '../../simulator/trace/plan.ts'
import { renumberEvents } from '../../simulator/trace/renumber-events.ts'
import { containsValue } from '../../simulator/trace/trace-index.ts'

/** A change that shows so soon after a message may be the message's doing. */
const showsWithinMs = 250

/**
 * The events of a run in real time as a simulation would tell them. A process shows what it knows only when it's asked,
 * a moment later, so each change is moved back to the message that brought it, or to the start. A client's request
 * waits while its node is asked; that isn't the program's delay, so it counts as sent when it was handed over.
 */
export function normalizeRealTimeEvents(
  events: TraceEvent[],
  observe: ObserverConfig | undefined,
): TraceEvent[] {
  const bodies = new Map<number, Body>()
  /** By node, from the one that brought the last change on: changes keep their order. */
  const arrivals = new Map<string, EventOf<'deliver' | 'start'>[]>()
  const places = events.map((event) => [event])
  const recent = (node: string, now: number) =>
    (arrivals.get(node) ?? []).filter(({ at }) => now - at <= showsWithinMs)
  for (const event of events) {
    if (event.kind === 'give-up') bodies.delete(event.message)
    if (event.kind === 'deliver' && isClient(event.src) && bodies.has(event.message)) {
      const [sent] = places[event.cause ?? -1]?.splice(0) ?? []
      if (sent !== undefined) places[event.id]?.unshift({ ...sent, at: event.at })
    }
    if (event.kind === 'send') bodies.set(event.message, event.body)
    else if (event.kind === 'start') arrivals.set(event.node, [event])
    else if (event.kind === 'deliver' && bodies.get(event.message)?.type !== observe?.request.type)
      arrivals.set(event.dest, [...recent(event.dest, event.at), event])
    else if (event.kind === 'learn' || event.kind === 'forget') {
      const came = recent(event.node, event.at)
      const isBringing = (arrival: TraceEvent) =>
        event.kind === 'learn' &&
        arrival.kind === 'deliver' &&
        containsValue(bodies.get(arrival.message), event.value)
      const since = came.findLast(isBringing) ?? came.at(-1)
      if (since === undefined) continue
      arrivals.set(event.node, came.slice(came.indexOf(since)))
      places[event.id] = []
      places[since.id]?.push({ ...event, at: since.at, cause: since.id })
    }
  }
  return renumberEvents(places.flat())
}
