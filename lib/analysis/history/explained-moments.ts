// Places the events of a failure's explanation among the moments of its run.

import type { ExplainedEvent } from '../../report/explanation.ts'
import { isClient, isWrite } from '../../simulator/protocol/message.ts'
import type { SentMessage } from '../../simulator/trace/trace-index.ts'
import type { ExplainedFailure } from '../propagation/failure.ts'
import type { NetworkView } from '../propagation/network-view.ts'
import { type HistoryMoment, markUnreadable } from './moments.ts'

/** The events that a table tells in the explanation's own words. */
function listDecidingEvents({ explanation, blame }: ExplainedFailure): ExplainedEvent[] {
  const marked = blame.marks.flatMap((mark) => (mark.kind === 'event' ? mark.event : []))
  return explanation.events.filter(
    (event) => event.priority === 0 || event === blame.event || marked.includes(event),
  )
}

/** The requests, replies and messages that the explanation shows. */
export function listCitedMessages(
  { trace, index }: NetworkView,
  { explanation }: ExplainedFailure,
): SentMessage[] {
  return explanation.events.flatMap(({ eventId = -1 }) => {
    const event = trace.events[eventId]
    return (event && 'message' in event && index.sent[event.message]) || []
  })
}

/** The ID of the first event that isn't told. A script sends all its requests in one instant, so it can go on writing after a failure. */
export function findEndId({ index }: NetworkView, { explanation, at }: ExplainedFailure): number {
  const ids = explanation.events.flatMap((event) => (event.at === at ? (event.eventId ?? []) : []))
  if (ids.length === 0) return Infinity
  const next = index.operations.find(
    ({ request, sent: { event } }) => isWrite(request) && event.at === at && event.id > Math.max(...ids),
  )
  return next?.sent.event.id ?? Infinity
}

/** Adds each deciding event up to the simulated time `until`. One that retells a moment takes its place. */
export function addDecidingEvents(
  moments: HistoryMoment[],
  network: NetworkView,
  failure: ExplainedFailure,
  until: number,
): HistoryMoment[] {
  const { events } = failure.explanation
  let all = moments
  for (const event of listDecidingEvents(failure).filter(({ at }) => at <= until)) {
    const { at } = event
    const ownId = findMomentId(event, network)
    // Something that didn't happen goes just before the explanation's next event, or at the end of its instant.
    const next = events
      .slice(events.indexOf(event))
      .find((other) => other.at === at && other.eventId !== undefined)
    const id = ownId ?? (next?.eventId ?? Infinity) - 0.5
    const previous = all.findLastIndex((moment) =>
      moment.at === at ? (moment.id ?? -1) <= id : moment.at < at,
    )
    const states = markUnreadable(all[previous]?.states ?? [], network, at, id)
    all = all
      .toSpliced(previous + 1, 0, { at, id, event: { kind: 'explained', event }, states })
      .filter((moment) => moment.id !== id || !retells(event, moment))
  }
  return all
}

/** A history tells a request when it arrives, and a change together with its cause. */
function findMomentId(
  { eventId = -1, at }: ExplainedEvent,
  { trace, index }: NetworkView,
): number | undefined {
  const event = trace.events[eventId]
  if (event === undefined) return undefined
  const isRequest = event.kind === 'send' && isClient(event.src)
  const arrival = isRequest ? index.sent[event.message]?.deliveries[0] : undefined
  const anchor = 'value' in event ? trace.events[event.cause ?? -1] : arrival
  return anchor?.at === at ? anchor.id : event.id
}

/** Whether the explanation's sentence about a moment makes the moment's own caption redundant. */
function retells(explained: ExplainedEvent, { id, event }: HistoryMoment): boolean {
  // A sentence about a request's arrival doesn't quote the request.
  if (event.kind === 'request') return explained.kind === 'client' && explained.eventId !== id
  return explained.eventId === id && !['change', 'restamp', 'other-sends', 'explained'].includes(event.kind)
}
