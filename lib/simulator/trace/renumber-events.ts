import type { TraceEvent } from './event.ts'

/** Events that were moved or added, with ids that are their places again. The ids they come with must differ. */
export function renumberEvents(events: TraceEvent[]): TraceEvent[] {
  const numbers = new Map(events.map(({ id }, index) => [id, index]))
  return events.map((event, id) => ({
    ...event,
    id,
    ...(event.cause !== undefined && { cause: numbers.get(event.cause) ?? 0 }),
  }))
}
