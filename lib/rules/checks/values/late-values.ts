import { maxBy, pairwise } from '../../../common/collections.ts'
import { formatTime, formatValue } from '../../../common/format.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { containsValue, type Operation, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import { findRoute } from '../rounds/pace.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { isAfter, isLost } from './link-traffic.ts'
import { describeArrival } from './missing-values.ts'

type Hop = { since: EventOf<'learn'>; arrival: EventOf<'learn'> }

/**
 * Explains the earliest of a value's late arrivals, since the later ones may only be its consequence. The steps are about
 * the hop of its route at which it waited longest. Time before the last heal doesn't count, as it doesn't for the deadline.
 */
export function explainLateValue(
  run: Run,
  write: Operation,
  arrivals: EventOf<'learn'>[],
  deadline: number,
): Step[] {
  const [late] = arrivals.toSorted((a, b) => a.id - b.id)
  if (late === undefined) return [step.requested(write)]
  const { node, value } = late
  const heal = run.events('heal').findLast(({ at }) => at > write.invokedAt && at < deadline)
  const route = [
    ...findRoute(run, value, run.triggerOf(late).from ?? '').filter(({ id }) => id < late.id),
    late,
  ]
  const hops = pairwise(route).map(([since, arrival]): Hop => ({ since, arrival }))
  const slowest = maxBy(hops, ({ since, arrival }) => arrival.at - Math.max(since.at, heal?.at ?? 0))
  const text = `The deadline passed, and ${node} didn't have ${formatValue(value)} yet.`
  return [
    step.requested(write, value),
    ...(heal ? [step.fault(heal)] : []),
    ...(slowest
      ? describeWait(run, slowest, write, deadline)
      : [step.missing(deadline, text, { node, value })]),
    ...(slowest?.arrival === late ? [] : [describeArrival(run, late)]),
  ]
}

/** The wait ended when one of the two nodes started the exchange that brought the value, so that node's code is shown. */
function describeWait(run: Run, { since, arrival }: Hop, write: Operation, deadline: number): Step[] {
  const { value } = arrival
  const delivered = run.triggerOf(arrival).message as SentMessage
  const first = findExchangeStart(run, delivered, since)
  const { src, dest, body, at, id } = first.event
  const earlier = run
    .forwards({ from: src, type: body.type })
    .filter(({ event }) => event.id < id && isAfter(event, since))
  const previous =
    earlier.findLast(({ event }) => event.dest === dest && containsValue(event.body, value)) ??
    earlier.findLast(({ event }) => event.dest === dest) ??
    earlier.findLast((request) => request.event.at < deadline && (isLost(request) || isLost(request.reply)))
  const text = `${formatValue(value)} waited at ${since.node} for ${formatTime(arrival.at - since.at)} before it reached ${arrival.node}.`
  return [
    ...(since.node === write.node ? [] : [describeArrival(run, since)]),
    ...(previous ? describeAttempt(previous, since) : []),
    { ...step.missing(at, text, { node: src, link: { from: src, to: dest }, value }), eventId: id },
    ...(first === delivered ? [] : [step.received(first)]),
    describeArrival(run, arrival),
  ]
}

/** If the node with the value answered a request without it, then that answer is why the value waited. */
function describeAttempt(request: SentMessage, { node, value }: EventOf<'learn'>): Step[] {
  const { event, reply } = request
  const describe = (message: SentMessage) =>
    step.sent(message, containsValue(message.event.body, value) ? value : undefined)
  if (reply === undefined) return [describe(request)]
  const wasWithheld = event.dest === node && !containsValue(reply.event.body, value)
  return [wasWithheld ? step.cause(step.received(request)) : describe(request), describe(reply)]
}

/** Follows a message back through those that it answered. */
function findExchangeStart(run: Run, message: SentMessage, since: EventOf<'learn'>): SentMessage {
  const { from, message: answered, arrival } = run.triggerOf(message)
  const isAnswer = answered && arrival && from === message.event.dest && isAfter(arrival, since)
  return isAnswer ? findExchangeStart(run, answered, since) : message
}
