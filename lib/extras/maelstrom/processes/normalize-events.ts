import { type Body, isClient } from '../../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../../simulator/trace/event.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import { containsValue } from '../../../simulator/trace/trace-index.ts'
import { renumberEvents } from './renumber-events.ts'

/** A state change observed this soon after a message may be attributed to it. */
const attributionWindowMs = 250

export const isGrowOnly = ({ replicas }: Plan) => replicas?.kind === 'value-set'

/**
 * Adjusts a real-time trace to look like a simulated one. A process's state is polled, so each change is moved back to
 * the delivery or startup that caused it. Client requests queue during a poll, which isn't the program's fault, so they
 * count as sent when they're delivered. A node's deliveries with the same number in `sharedPolls` had no poll between them.
 */
export function normalizeRealTimeEvents(
  events: TraceEvent[],
  plan: Plan,
  sharedPolls: ReadonlyMap<number, number>,
): TraceEvent[] {
  const bodies = new Map<number, Body>()
  // Possible causes by node. Those before the last change's cause are dropped, so that changes stay in order.
  const arrivals = new Map<string, EventOf<'deliver' | 'start'>[]>()
  // The events that end up at each original position. An event moves by changing its slot.
  const slots = events.map((event) => [event])
  const recentArrivals = (node: string, now: number) =>
    (arrivals.get(node) ?? []).filter(({ at }) => now - at <= attributionWindowMs)

  function noteDelivery(event: EventOf<'deliver'>): void {
    const body = bodies.get(event.message)
    if (isClient(event.src) && body !== undefined) {
      const [sent] = slots[event.cause ?? -1]?.splice(0) ?? []
      if (sent !== undefined) slots[event.id]?.unshift({ ...sent, at: event.at })
    }
    const isRead = body?.type === plan.observe?.request.type
    if (!isRead) arrivals.set(event.dest, [...recentArrivals(event.dest, event.at), event])
  }

  function moveToCause(event: EventOf<'learn' | 'forget'>): void {
    const candidates = recentArrivals(event.node, event.at)
    const carriesValue = (arrival: TraceEvent) =>
      event.kind === 'learn' &&
      arrival.kind === 'deliver' &&
      containsValue(bodies.get(arrival.message), event.value)
    const latest = candidates.findLast(carriesValue) ?? candidates.at(-1)
    if (latest === undefined) return
    const poll = sharedPolls.get(latest.id)
    const batch = poll === undefined ? [latest] : candidates.filter(({ id }) => sharedPolls.get(id) === poll)
    // Where values can be removed, a message may carry one as a tombstone, so only the batch's result is known.
    const cause = (isGrowOnly(plan) ? batch.find(carriesValue) : batch.at(-1)) ?? latest
    arrivals.set(event.node, candidates.slice(candidates.indexOf(batch[0] ?? latest)))
    slots[event.id] = []
    slots[cause.id]?.push({ ...event, at: cause.at, cause: cause.id, observedAt: event.at })
  }

  for (const event of events) {
    if (event.kind === 'start') arrivals.set(event.node, [event])
    else if (event.kind === 'send') bodies.set(event.message, event.body)
    else if (event.kind === 'timeout') bodies.delete(event.message)
    else if (event.kind === 'deliver') noteDelivery(event)
    else if (event.kind === 'learn' || event.kind === 'forget') moveToCause(event)
  }
  return renumberEvents(slots.flat())
}
