import type { TraceEvent } from '../../simulator/trace/event.ts'
import type { Operation, SentMessage } from '../../simulator/trace/trace-index.ts'

/** Something that a detector observed in a run. `text` states only what the cited events show. */
export type Evidence = { text: string; events: TraceEvent[] }

/** A message stands for its send event, and a client operation for its request and reply. */
export type Citation = TraceEvent | SentMessage | Operation | undefined

export function cite(citations: readonly Citation[], text: string): Evidence {
  return { text, events: citations.flatMap(toEvents) }
}

function toEvents(citation: Citation): TraceEvent[] {
  if (citation === undefined) return []
  if ('kind' in citation) return [citation]
  if ('event' in citation) return [citation.event]
  return [citation.sent, citation.sent.reply].flatMap(toEvents)
}
