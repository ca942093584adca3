import { formatList, formatTime, formatValue, pluralize } from '../../../common/format.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { containsValue, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { findPayloadValues } from '../values-in-message.ts'
import { customEncodingNote } from './encoded-values.ts'
import {
  carriesValues,
  findMessages,
  findNextExchange,
  findPendingRequest,
  findRecovery,
  findSilence,
  findUnrepeatedDrops,
  hasArrived,
  isAfter,
  isLost,
  type StalledLink,
} from './link-traffic.ts'

/**
 * Tells what happened on the link: the last transmission of the value, the other messages that were lost for good, and
 * the next exchange between the two nodes. It quotes the program's messages, and doesn't guess what they mean.
 */
export function explainStalledLink(run: Run, link: StalledLink): Step[] {
  const { from, to, value, since, until, reachableAt = 0 } = link
  const transmissions = findMessages(run, from, to, until).filter(
    ({ event }) => isAfter(event, since) && containsValue(event.body, value),
  )
  // If a copy arrived, the receiver's first chance to store it says more than the sender's last try.
  const transmission =
    transmissions.find((other) => hasArrived(other) && other.event.at >= reachableAt) ?? transmissions.at(-1)
  const copies = transmission ? transmissions : findCopiesBeforeCrash(run, link)
  const lost = findUnrepeatedDrops(run, link, (transmission ?? copies.at(-1))?.drops[0]?.by)
  const outcome = transmission && describeOutcome(run, link, transmission)
  const steps = lost.map((message) => step.sent(message))
  if (outcome) return [...steps, ...outcome]
  if (copies.length > 0) steps.unshift(describeLastTransmission(copies, value))

  const subject = { node: from, link: { from, to }, value }
  const label = formatValue(value)
  const limit = until < run.endsAt ? ` by ${formatTime(until)}` : ''
  const loss = run.replicas.spansOf(from, value).at(-1)?.endEvent
  if (loss?.kind === 'forget' && loss.at <= until) return [...steps, step.cause(step.stateChanged(loss))]
  if (loss?.kind === 'crash' && loss.at <= until) {
    if (!transmission && !link.isEncoded && !limit)
      return [...steps, step.neverSent(since.at, from, to, value), step.fault(loss)]
    const text = `${to} didn't get ${label} from another node${limit}.`
    return [...steps, step.fault(loss), step.missing(loss.at, text, { node: to, value })]
  }

  const drop = transmission?.drops[0]
  const recovery = drop && findRecovery(run, drop, until)
  const silence = findSilence(run, link, transmission)
  const lastId = Math.max(transmission?.event.id ?? since.id, ...lost.map(({ event }) => event.id))
  const exchange = findNextExchange(run, link, lastId, transmission)
  const pending = transmission ? undefined : findPendingRequest(run, link)
  if (pending?.reply) steps.push(step.sent(pending), step.received(pending.reply))
  const at = Math.max(reachableAt, (recovery ?? drop ?? transmission?.deliveries[0] ?? since).at)
  if (transmission && !transmission.isReply && !link.isEncoded && lost.length + exchange.length === 0) {
    const prefix = recovery ? `${describeRecovery(run, recovery).text} ` : ''
    const wasOnlyTry = transmissions.length === 1 && until >= run.endsAt
    const interval = `between ${formatTime(transmission.event.at)} and ${formatTime(until)}`
    const text = wasOnlyTry
      ? `${prefix}${from} never resent ${label} to ${to}.`
      : `${prefix}${from} didn't resend ${label} to ${to} ${interval}.`
    return [...steps, step.missing(at, text + describeLaterSend(run, link), subject)]
  }

  if (recovery) steps.push(describeRecovery(run, recovery))
  if (silence) {
    const { src, dest, body, at: sentAt } = silence.event
    const shown = [transmission, pending, ...lost]
    const last = silence.reply && isLost(silence.reply) ? silence.reply : silence
    if (!shown.includes(last)) steps.push(step.sent(last))
    const text = `${src} sent ${dest} no further "${body.type}" between ${formatTime(sentAt)} and ${formatTime(until)}.`
    const silentAt = Math.max(at, sentAt, silence.reply?.event.at ?? 0)
    steps.push(step.cause(step.missing(silentAt, text, { node: src, link: { from: src, to: dest }, value })))
  } else if (!pending || !carriesValues(run, pending))
    steps.push(...exchange.map((message) => describeReceipt(message, lastId)))

  const endAt = Math.max(at, ...steps.map((other) => other.at))
  if (link.isEncoded) {
    const sends = findMessages(run, from, to, until).filter(({ event }) => isAfter(event, since))
    const text = `From ${formatTime(since.at)} on, ${from} sent ${to} ${pluralize(sends.length, 'message')}${limit}`
    if (sends.length === 0) return [...steps, step.missing(endAt, `${text}.`, subject)]
    const arrived = sends.filter(hasArrived).length
    return [...steps, step.note(endAt, `${text}, and ${arrived} arrived. ${customEncodingNote}`, subject)]
  }
  // The sender may have had no reason to send, if the receiver's request was lost or if it didn't know of a restart.
  const isSenderExcused =
    since.kind === 'crash' || (silence ? [silence] : lost).some(({ event }) => event.src === to)
  const sends = run.messages({ to, carrying: value }).filter(({ event }) => event.at <= until)
  if (isSenderExcused && !sends.some(({ event }) => event.at > endAt)) {
    const text = `No ${sends.length > 0 ? 'later ' : ''}message to ${to} carried ${label}${limit}.`
    return [...steps, step.missing(endAt, text + describeBatches(run, link, lastId), { node: to, value })]
  }
  const when = transmission ? ' again' : since.kind === 'crash' ? ' after the crash' : ''
  const text = `${from} didn't send ${label} to ${to}${when} by ${formatTime(until)}.${describeLaterSend(run, link)}`
  const isUnused = !transmission && !silence && !pending && exchange.length === 0
  return [
    ...steps,
    step.missing(endAt, `${text}${describeBatches(run, link, lastId)}`, subject),
    ...(isUnused ? summarizeSends(run, value, from, endAt, until) : []),
  ]
}

/** The lost copies from the last node to send the receiver the value, if that node then crashed. */
function findCopiesBeforeCrash(run: Run, { to, value, until }: StalledLink): SentMessage[] {
  const copies = run.messages({ to, carrying: value }).filter(({ event }) => event.at <= until)
  const sender = copies.at(-1)?.event.src
  if (sender === undefined || !copies.every(isLost)) return []
  const hasCrashed = run.replicas.spansOf(sender, value).at(-1)?.endEvent?.kind === 'crash'
  return hasCrashed ? copies.filter(({ event }) => event.src === sender) : []
}

/** Mentions a send after the deadline, because a node that misses it may only be slow. */
function describeLaterSend(run: Run, { from, to, value, until }: StalledLink): string {
  const later = run.messages({ from, to, carrying: value }).find(({ event }) => event.at > until)
  return later ? ` It did at ${formatTime(later.event.at)}.` : ''
}

/** Lists where a node did send the value, for contrast with where it didn't. */
export function summarizeSends(run: Run, value: Value, node: string, at: number, until = Infinity): Step[] {
  const note = (text: string) => [step.note(at, text, { node, value })]
  const sends = run.messages({ from: node }).map(({ event }) => event)
  if (sends.length === 0) return note(`${node} sent nothing to any node during the run.`)
  const label = formatValue(value)
  const carriers = sends.filter(({ body }) => containsValue(body, value))
  if (carriers.some((event) => event.at > until)) return []
  const dests = new Set(carriers.map(({ dest }) => dest))
  if (dests.size === 0)
    return note(
      `In the whole run, ${node} sent ${pluralize(sends.length, 'message')} to other nodes, but none with ${label}.`,
    )
  const learn = run.replicas.learned(value).get(node)
  const isEcho = dests.size === 1 && learn && dests.has(run.triggerOf(learn).from ?? '')
  const total = carriers.length > dests.size ? `, in ${pluralize(carriers.length, 'message')}` : ''
  const down = [...dests].filter((to) => {
    const copies = run.messages({ from: node, to, carrying: value })
    const reasons = new Set(copies.flatMap(({ drops }) => drops[0]?.reason ?? []))
    return !copies.some(hasArrived) && reasons.size === 1 && reasons.has('crashed')
  })
  const outcome = down.length === 0 ? '' : ` ${formatList(down)} ${down.length === 1 ? 'was' : 'were'} down.`
  const direction = isEcho ? 'back to' : 'to'
  return note(
    `In the whole run, ${node} sent ${label} only ${direction} ${formatList([...dests])}${total}.${outcome}`,
  )
}

/** The last step, if the last transmission was still in flight, or if the receiver could have stored the value. */
function describeOutcome(run: Run, link: StalledLink, message: SentMessage): Step[] | undefined {
  const { from, to, value, until, reachableAt = 0 } = link
  const { event, deliveries, drops, isReply, reply } = message
  const sent = step.sent(message, value)
  const [drop] = drops
  const [delivery] = deliveries
  if (drop?.reason === 'unhandled') return [step.cause({ ...sent, node: to })]
  if (drop?.reason === 'filter' && reachableAt > 0 && drop.at > reachableAt)
    return [step.cause({ ...sent, node: to })]
  if (isLost(message) || (delivery && delivery.at < reachableAt)) return undefined
  if (delivery === undefined || delivery.at > until) {
    const subject = { node: from, link: { from, to }, value }
    return [sent, step.note(Math.min(until, run.trace.end.at), 'The message was still in flight.', subject)]
  }
  if (reply?.event.body.type === 'error') {
    const { code, text } = reply.event.body
    const error = `${to} replied with error ${code}${text ? ` (${text})` : ''}.`
    return [sent, step.cause(step.event(reply.event, error, value))]
  }
  const outcome =
    event.body.in_reply_to !== undefined && !isReply
      ? 'ran no handler: its "in_reply_to" marks it as a reply, and no request was pending'
      : `didn't store ${formatValue(value)}`
  const text = `${to} received the "${event.body.type}" but ${outcome}.`
  return [sent, step.cause(step.event(delivery, text, value))]
}

/** Points at the duplicate if only that copy arrived after the event. */
function describeReceipt(message: SentMessage, afterId: number): Step {
  const received = step.received(message)
  const copy = message.deliveries.find(({ id }) => id > afterId)
  if (copy === undefined || copy.id === received.eventId) return received
  return step.event(
    copy,
    `${received.text} It was a duplicate of one sent at ${formatTime(message.event.at)}.`,
  )
}

function describeLastTransmission(transmissions: SentMessage[], value: Value): Step {
  const last = step.sent(transmissions.at(-1) as SentMessage, value)
  const [first] = transmissions
  if (first === undefined || transmissions.length === 1 || !transmissions.every(isLost)) return last
  const earlier = pluralize(transmissions.length - 1, 'earlier copy', 'earlier copies')
  const qualifier = transmissions.length > 2 ? 'the first ' : ''
  const firstSentAt = formatTime(first.event.at)
  return {
    ...last,
    restatesMessage: undefined,
    text: `${last.text} ${earlier}, ${qualifier}sent at ${firstSentAt}, didn't get through either.`,
  }
}

/** Describes the sizes of the batches on the link. Quoted messages are truncated, which would hide a size limit. */
function describeBatches(run: Run, { from, to, until }: StalledLink, afterId: number): string {
  const sizes = findMessages(run, from, to, until)
    .filter(({ event }) => event.id > afterId)
    .map(({ event }) => findPayloadValues(event.body, run.replicas.stored).length)
    .filter((size) => size > 0)
  const largest = sizes.reduce((a, b) => Math.max(a, b), 0)
  return largest < 2 || sizes.length < 2
    ? ''
    : ` It sent ${sizes.length} later messages with up to ${largest} other values.`
}

function describeRecovery(run: Run, recovery: EventOf<'heal' | 'start'>): Step {
  const { healedAt = 0 } = run
  return recovery.kind === 'heal' && healedAt > recovery.at
    ? step.event(recovery, `That partition healed. The last one healed at ${formatTime(healedAt)}.`)
    : step.fault(recovery)
}
