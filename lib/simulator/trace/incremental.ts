import type { EventOf, TraceEvent, TraceEventKind } from './event.ts'
import type { Trace } from './trace.ts'

/** Derives data from a trace one event at a time, so that a growing trace costs only its new events. */
export type TraceFold<Result> = {
  append(event: TraceEvent, trace: Trace): void
  /** The result may share mutable data with the results of later calls. */
  read(trace: Trace): Result
}

/** Each trace passed to the returned function must extend the previous one. */
export function createTraceReader<Result>({ append, read }: TraceFold<Result>): (trace: Trace) => Result {
  let count = 0
  return (trace) => {
    for (const { events } = trace; count < events.length; count++) append(events[count] as TraceEvent, trace)
    return read(trace)
  }
}

export function foldEventsOfKind<Kind extends TraceEventKind>(...kinds: Kind[]): TraceFold<EventOf<Kind>[]> {
  const events: EventOf<Kind>[] = []
  function append(event: TraceEvent): void {
    if (kinds.includes(event.kind as Kind)) events.push(event as EventOf<Kind>)
  }
  return { append, read: () => events }
}
