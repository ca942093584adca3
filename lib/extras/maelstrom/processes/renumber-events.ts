import type { TraceEvent } from '../../../simulator/trace/event.ts'

/** Resets each ID to the event's index and updates `cause` references. The existing IDs must be unique. */
export function renumberEvents(events: TraceEvent[]): TraceEvent[] {
  const newIds = new Map(events.map(({ id }, index) => [id, index]))
  return events.map((event, id) => ({
    ...event,
    id,
    ...(event.cause !== undefined && { cause: newIds.get(event.cause) ?? 0 }),
  }))
}
