import { groupBy, pairwise } from '../../../common/collections.ts'
import { formatTime } from '../../../common/format.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import { type EventOf, isDiscard, type TraceEvent } from '../../../simulator/trace/event.ts'
import { getContentKey } from '../../../simulator/trace/lazy-body.ts'
import { isLateReply, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { findPayloadValues } from '../values-in-message.ts'
import { isOnlyPush } from './request-types.ts'

/** `from` had a value, and `to` didn't get it between the event `since` and the time `until`. */
export type StalledLink = {
  from: string
  to: string
  /** As it appears in messages. */
  value: Value
  since: TraceEvent
  until: number
  /** When `to` should have had it, if that's before `until`. */
  deadline?: number | undefined
  /** Before this time, `to` was right to ignore `from`. */
  reachableAt?: number
  /** Set if a message may carry the value without showing it. */
  isEncoded: boolean
}

/** `from` has something that `to` lacks. `value` is how that appears in messages, if it can be recognized there. */
export type Gap = Pick<StalledLink, 'from' | 'to' | 'since' | 'until' | 'deadline' | 'reachableAt'> & {
  value?: Value | undefined
  /** The element of a removal. A message that mentions it may carry its add instead, so it only chooses the code to open on. */
  element?: Value | undefined
}

/** The number of timer-driven messages that shows that a node sends periodically. */
export const minRounds = 3
const maxLostShown = 2

/** The trace records a handler's state changes after its sends, so compare with the start of the handler. */
export function isAfter({ id }: TraceEvent, since: TraceEvent): boolean {
  return id > (since.kind === 'learn' ? (since.cause ?? since.id) : since.id)
}

export function hasArrived({ deliveries, drops }: SentMessage): boolean {
  return deliveries.length > 0 && !drops.some(isDiscard)
}

export function isLost(message: SentMessage | undefined): boolean {
  return message !== undefined && message.drops.length > 0 && !hasArrived(message)
}

/** The heal or restart after which a retry could have succeeded. */
export function findRecovery(run: Run, { id, reason, by, dest }: EventOf<'drop'>, until: number) {
  return run
    .events('heal', 'start')
    .filter((event) => event.id > id && event.at <= until)
    .find((event) =>
      event.kind === 'heal'
        ? reason === 'partition' && event.name === by
        : reason === 'crashed' && event.node === dest,
    )
}

/**
 * The dropped messages to or from the receiver that no later copy made up for. Excludes those with the value, and those
 * that `knownPartition` dropped, since the steps already show that it blocked the link.
 */
export function findUnrepeatedDrops(
  run: Run,
  { from, to, value, until }: StalledLink,
  knownPartition?: string,
): SentMessage[] {
  const messages = run.messages({ until }).filter(({ event }) => event.src === to || event.dest === to)
  const types = new Set(messages.filter(isLost).map(({ event }) => event.body.type))
  const copies = groupBy(
    messages.filter(
      ({ event }) => types.has(event.body.type) && !run.replicas.isCarriedBy(event.body, value),
    ),
    ({ event }) => `${event.src} ${getContentKey(event.body)}`,
  )
  const lost = [...copies.values()]
    .flatMap((group) => (isStillRepeating(group, until) ? [] : group.slice(-1).filter(isLost)))
    .filter(({ drops }) => knownPartition === undefined || drops[0]?.by !== knownPartition)
    // Other values that a third node lost have no bearing on this one.
    .filter(
      (message) => [message.event.src, message.event.dest].includes(from) || !carriesValues(run, message),
    )
  // Among many drops, there's no telling which one mattered.
  return lost.length > maxLostShown ? [] : lost.sort((a, b) => a.event.id - b.event.id)
}

/** Whether the next message of a series wasn't overdue yet at the time `until`. */
export function isStillRepeating(series: SentMessage[], until: number): boolean {
  const times = series.map(({ event }) => event.at)
  return pairwise(times).some(([a, b]) => 2 * (b - a) >= until - (times.at(-1) ?? 0))
}

/**
 * What the sender heard next after an event, such as a stale ack, and then the first message that got through to the
 * receiver, with its request or the next message back.
 */
export function findNextExchange(
  run: Run,
  link: StalledLink,
  afterId: number,
  transmission: SentMessage | undefined,
): SentMessage[] {
  const { from, to, until, reachableAt = 0 } = link
  const findArrivals = (src: string, dest: string) =>
    run.messages({ from: src, to: dest, since: reachableAt, until }).filter(hasArrived)
  const getArrivalId = ({ deliveries }: SentMessage) => deliveries.find(({ id }) => id > afterId)?.id ?? 0
  const outgoing = findArrivals(from, to).filter(({ event }) => event.id > afterId)
  // Prefer a message that had room for the value.
  const next =
    outgoing.find((message) => carriesValues(run, message)) ??
    outgoing.find(({ event }) =>
      Object.values(event.body).some((field) => Array.isArray(field) && !field.length),
    ) ??
    outgoing[0]
  const incoming = findArrivals(to, from).filter((message) => getArrivalId(message) > afterId)
  const [heard] = incoming
  const isUnanswered = heard?.event.body.msg_id !== undefined && heard.reply === undefined
  const isRelevant =
    heard && (transmission || isUnanswered) && getArrivalId(heard) < (next?.event.id ?? Infinity)
  const before = isRelevant ? [heard] : []
  if (next === undefined) return before
  const trigger = run.triggerOf(next)
  if (trigger.message && trigger.from === to) return [trigger.message, next]
  const response = incoming.find((message) =>
    next.reply ? message === next.reply : message.event.id > getArrivalId(next),
  )
  return response ? [...before, next, response] : [...before, next]
}

/** A request that awaited its reply when the sender got the value. The reply may have been taken as an ack for it. */
export function findPendingRequest(
  run: Run,
  { from, to, since, until }: StalledLink,
): SentMessage | undefined {
  return run
    .messages({ from, to, until })
    .findLast(({ event, reply }) => !isAfter(event, since) && since.id < (reply?.deliveries[0]?.id ?? 0))
}

/** The last message that one of the nodes initiated on the link, if it then failed or ended a series of rounds. */
export function findSilence(
  run: Run,
  link: StalledLink,
  transmission: SentMessage | undefined,
): SentMessage | undefined {
  const { from, to, since, until } = link
  const findLast = (src: string, dest: string) => {
    const initiated = run
      .forwards({ from: src, to: dest, until })
      .filter((message) => src === from || transmission?.isReply || !isOnlyPush(run, message))
    const last = initiated.at(-1)
    if (last === undefined || last.drops[0]?.reason === 'unhandled') return undefined
    if (isLost(last) || (last.reply && isLost(last.reply) && !isLateReply(last.reply))) return last
    const rounds = initiated.filter((message) => run.triggerOf(message).kind === 'timer').length
    return rounds >= minRounds && !isAfter(last.event, since) ? last : undefined
  }
  if (transmission) return transmission.isReply ? findLast(to, from) : undefined
  return findLast(from, to) ?? findLast(to, from)
}

export function carriesValues(run: Run, { event }: SentMessage): boolean {
  return findPayloadValues(event.body, run.replicas.stored).length > 0
}

/** Empty if the deadline is the end of the run. */
export function formatDeadline(run: Run, { until }: { until: number }): string {
  return until < run.endsAt ? ` by ${formatTime(until)}` : ''
}

/** Leaves out the end of the run, which would read as a second deadline. */
export function formatInterval(run: Run, from: number, until: number): string {
  return until < run.endsAt
    ? `between ${formatTime(from)} and ${formatTime(until)}`
    : `after ${formatTime(from)}`
}
