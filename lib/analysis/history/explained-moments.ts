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

/** The explanation's messages, without the writes that are only context. A count singles out no message. */
export function listCitedMessages({ trace, index }: NetworkView, failure: ExplainedFailure): SentMessage[] {
  if (failure.blame.event === undefined) return []
  const deciding = listDecidingEvents(failure)
  return failure.explanation.events.flatMap((explained) => {
    const event = trace.events[explained.eventId ?? -1]
    const message = event && 'message' in event ? index.sent[event.message] : undefined
    if (message === undefined) return []
    const isClientWrite = isClient(message.event.src) && isWrite(message.event.body)
    return isClientWrite && !deciding.includes(explained) ? [] : message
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
      .flatMap((moment) => (moment.id === id ? removeRetold(moment, event) : moment))
  }
  return all
}

/** A history tells a request when it arrives, a read's reply with the read, and a change with its cause. */
function findMomentId(
  { eventId = -1, at }: ExplainedEvent,
  { trace, index }: NetworkView,
): number | undefined {
  const event = trace.events[eventId]
  if (event === undefined) return undefined
  const operation = index.operations.find(
    ({ sent, request }) => sent.event === event || (sent.reply?.event === event && !isWrite(request)),
  )
  const arrival = operation?.sent.deliveries[0]
  const anchor = 'value' in event ? trace.events[event.cause ?? -1] : arrival
  return anchor?.at === at ? anchor.id : event.id
}

/** Removes the part of a moment that the explanation's sentence about it already says. */
function removeRetold(
  moment: HistoryMoment,
  { kind, eventId = -1, arrow }: ExplainedEvent,
): HistoryMoment | [] {
  const { id = -1, event } = moment
  if (event.kind === 'request' && kind === 'client') {
    const isAboutSend = eventId < id
    const isAboutReply = eventId > id
    if (isAboutSend) return []
    return isAboutReply ? { ...moment, event: { ...event, outcome: 'ok', reply: undefined } } : moment
  }
  if (event.kind === 'change' && kind === 'message')
    return { ...moment, event: { ...event, from: undefined } }
  // A check's own sentence about a send may be about the whole round.
  if (event.kind === 'other-sends' && arrow?.remark) return []
  const isEffect = ['change', 'restamp', 'other-sends', 'explained'].includes(event.kind)
  return eventId === id && !isEffect ? [] : moment
}
