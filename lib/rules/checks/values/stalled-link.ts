import {
  formatExactTime,
  formatList,
  formatObserved,
  formatTime,
  formatValue,
  pluralize,
} from '../../../common/format.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../../simulator/trace/event.ts'
import { containsValue, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { findPayloadValues } from '../values-in-message.ts'
import { customEncodingNote } from './encoded-values.ts'
import { describeExchanges, findExchanges } from './exchanges.ts'
import { explainLateReplies } from './late-replies.ts'
import {
  carriesValues,
  findNextExchange,
  findPendingRequest,
  findRecovery,
  findSilence,
  findUnrepeatedDrops,
  formatDeadline,
  formatInterval,
  hasArrived,
  isAfter,
  isLost,
  isStillRepeating,
  type StalledLink,
} from './link-traffic.ts'
import { isOnlyPush } from './request-types.ts'

/** The tries to get the value across the link. */
type Attempts = {
  /** The sender's messages with the value. If there are none, those of another node that crashed. */
  copies: SentMessage[]
  /** The sender's copy that the explanation follows. */
  transmission: SentMessage | undefined
  /** The messages without the value that were lost for good. */
  lost: SentMessage[]
}

/** The failed attempts, and what happened on the link afterward. */
type LinkHistory = Attempts & {
  /** The event ID of the last send among the attempts, or else of the stall's start. */
  lastId: number
  /** The time from which another attempt could have succeeded. */
  retryableAt: number
  recovery: EventOf<'heal' | 'start'> | undefined
  /** The message after which one of the nodes stopped contacting the other. */
  silence: SentMessage | undefined
  /** The next messages that got through. */
  exchange: SentMessage[]
  /** A request that awaited its reply when the sender got the value. */
  pending: SentMessage | undefined
}

/**
 * Explains why a value didn't cross a link, with the first of these that applies: replies came too late, a copy got through
 * or is in flight, the sender lost the value, the receiver sends requests too, or the sender stopped retrying. Otherwise, it
 * shows the link's later traffic, and what that lacked. It quotes the program's messages, and doesn't guess what they mean.
 */
export function explainStalledLink(run: Run, link: StalledLink): Step[] {
  const attempts = findAttempts(run, link)
  const { copies, transmission, lost } = attempts
  const lateReplies = explainLateReplies(run, link)
  if (lateReplies) {
    if (transmission || link.isEncoded) return lateReplies
    return [step.missing(link.since.at, describeUnsent(run, link, attempts), toSubject(link)), ...lateReplies]
  }

  const steps = lost.map((message) => step.sent(message))

  const outcome = transmission && describeOutcome(run, link, transmission)
  if (outcome) return [...steps, ...outcome]
  if (transmission && wasReceived(link, transmission))
    return [...steps, ...describeIgnoredCopy(run, link, transmission, copies)]

  if (copies.length > 0) steps.unshift(describeLastTransmission(copies, link.value))
  const senderLoss = describeSenderLoss(run, link, attempts)
  if (senderLoss) return [...steps, ...senderLoss]

  const history = findHistory(run, link, attempts)
  const requests = describeRequests(run, link, history)
  const isShown = ({ eventId }: Step) => requests?.some((other) => other.eventId === eventId)
  if (requests) return [...steps.filter((other) => !isShown(other)), ...requests]

  const missingRetry = describeMissingRetry(run, link, history)
  if (missingRetry) return [...steps, missingRetry]

  steps.push(...describeLaterTraffic(run, link, history))
  const endAt = Math.max(history.retryableAt, ...steps.map(({ at }) => at))
  if (link.isEncoded) return [...steps, describeEncodedSends(run, link, endAt)]
  return [...steps, ...describeMissingSend(run, link, history, endAt)]
}

function findAttempts(run: Run, link: StalledLink): Attempts {
  const { value, reachableAt = 0 } = link
  const own = findSends(run, link).filter(({ event }) => containsValue(event.body, value))
  // If a copy arrived, the receiver's first chance to store it says more than the sender's last try.
  const transmission = own.find((copy) => hasArrived(copy) && copy.event.at >= reachableAt) ?? own.at(-1)
  const copies = transmission ? own : findCopiesBeforeCrash(run, link)
  const knownPartition = (transmission ?? copies.at(-1))?.drops[0]?.by
  return { copies, transmission, lost: findUnrepeatedDrops(run, link, knownPartition) }
}

function findHistory(run: Run, link: StalledLink, attempts: Attempts): LinkHistory {
  const { since, until, reachableAt = 0 } = link
  const { transmission, lost } = attempts
  const drop = transmission?.drops[0]
  const recovery = drop && findRecovery(run, drop, until)
  const lastId = Math.max(transmission?.event.id ?? since.id, ...lost.map(({ event }) => event.id))
  return {
    ...attempts,
    lastId,
    retryableAt: Math.max(reachableAt, (recovery ?? drop ?? transmission?.deliveries[0] ?? since).at),
    recovery,
    silence: findSilence(run, link, transmission),
    exchange: findNextExchange(run, link, lastId, transmission),
    pending: transmission ? undefined : findPendingRequest(run, link),
  }
}

/** The last steps, if the sender discarded the value or crashed before the deadline. */
function describeSenderLoss(run: Run, link: StalledLink, { transmission }: Attempts): Step[] | undefined {
  const { from, to, value, since, until } = link
  const loss = run.replicas.spansOf(from, value).at(-1)?.endEvent
  if (loss === undefined || loss.at > until) return undefined
  if (loss.kind === 'forget') return [describeLastLoss(run, loss)]
  if (loss.kind !== 'crash') return undefined
  if (!transmission && !link.isEncoded && until >= run.endsAt)
    return [step.neverSent(since.at, from, to, value), step.fault(loss)]
  const text = `${to} didn't get ${formatValue(value)} from another node${formatDeadline(run, link)}.`
  return [step.fault(loss), step.missing(loss.at, text, { node: to, value })]
}

/** A node can discard a value many times, and another check may report the first of them. */
export function describeLastLoss(run: Run, loss: EventOf<'forget'>): Step {
  const last = step.cause(step.stateChanged(loss))
  const first = run.replicas
    .spansOf(loss.node, loss.value)
    .find(({ endEvent }) => endEvent?.kind === 'forget')
  if (first === undefined || first.endEvent === loss) return last
  return {
    ...last,
    text: `${loss.node} lost ${formatObserved(loss)} again. The first time was at ${formatExactTime(first.to)}.`,
  }
}

/** The last steps, if the receiver sends requests too: what each node last asked of the other, and what it got. */
function describeRequests(run: Run, link: StalledLink, history: LinkHistory): Step[] | undefined {
  const { copies, lost, pending, lastId, recovery } = history
  const since = run.trace.events[Math.max(lastId, recovery?.id ?? 0)] ?? link.since
  const gap = { ...link, since, value: link.isEncoded ? undefined : link.value }
  const exchanges = findExchanges(run, gap)
  // If requests bring nothing back, then a lost message or an early ack says more than the last round.
  const hasEarlierLead = copies.length + lost.length > 0 || pending !== undefined
  if (!exchanges || (!exchanges.isAnswered && hasEarlierLead)) return undefined
  const steps = [
    ...(recovery ? [describeRecovery(run, recovery)] : []),
    ...describeExchanges(run, gap, exchanges),
  ]
  const at = exchanges.ofHolder ? history.retryableAt : Math.max(...steps.map((other) => other.at))
  if (link.isEncoded) return [...steps, describeEncodedSends(run, link, at)]
  if (exchanges.silence) return steps
  const text = describeUnsent(run, link, history) + describeBatches(run, link, lastId)
  return [...steps, step.missing(at, text, toSubject(link))]
}

/** The last steps, if a copy arrived, and the receiver didn't store the value. */
function describeIgnoredCopy(run: Run, link: StalledLink, copy: SentMessage, copies: SentMessage[]): Step[] {
  const { to, value, until } = link
  const last = copies.at(-1) ?? copy
  const hasGivenUp = wasReceived(link, last) && !isStillRepeating(copies, until)
  const abandoned = hasGivenUp ? describeEarlyCopy(run, link, last) : undefined
  if (abandoned) return abandoned
  const exchanges = link.isEncoded ? undefined : findExchanges(run, link)
  if (exchanges?.ofHolder) return describeExchanges(run, link, exchanges)
  const text = `${to} received the "${copy.event.body.type}" but didn't store ${formatValue(value)}.`
  return [
    step.sent(copy, value),
    step.cause(step.event(copy.deliveries[0] as EventOf<'deliver'>, text, value)),
    ...(hasGivenUp ? describeAnswer(run, link, last) : []),
  ]
}

/**
 * The last steps, if the sender's last copy arrived ahead of an earlier value. A receiver that keeps values in order may
 * reject such a copy, so the sender has to try again. But if its answer reads like an ack, the sender was right to stop.
 */
function describeEarlyCopy(run: Run, link: StalledLink, copy: SentMessage): Step[] | undefined {
  const { from, to, value } = link
  const delivery = copy.deliveries[0] as EventOf<'deliver'>
  const skipped = findSkippedValue(run, copy, delivery)
  if (skipped === undefined) return undefined
  const text = `${to} got ${formatValue(value)} ahead of ${formatValue(skipped)}, which ${from} sent first, and didn't store it.`
  const answer = describeAnswer(run, link, copy)
  if (mayBeAcked(run, copy)) return [step.cause(step.event(delivery, text, value)), ...answer]
  const unsent = describeUnsent(run, link, { transmission: copy })
  return [
    { ...step.event(delivery, text, value), showsCode: true },
    ...answer,
    step.missing((answer[0] ?? delivery).at, unsent, toSubject(link)),
  ]
}

/** The receiver's answer to the last copy. It may be a rejection that the sender took for an ack, so its code is shown. */
function describeAnswer(run: Run, { until }: StalledLink, copy: SentMessage): Step[] {
  const answer = findAnswer(run, copy)
  return answer && answer.event.at <= until ? [{ ...step.received(answer), showsCode: true }] : []
}

const findAnswer = (run: Run, copy: SentMessage): SentMessage | undefined =>
  run
    .messages({ from: copy.event.dest, to: copy.event.src })
    .find((message) => hasArrived(message) && run.triggerOf(message).message === copy)

const listWords = (message: SentMessage | undefined): string[] =>
  JSON.stringify(message?.event.body ?? {}).match(/[a-z]+/gi) ?? []

/** A rejection has a word, such as `error` or `false`, that is neither in the copy nor in the ack of a value that was stored. */
function mayBeAcked(run: Run, copy: SentMessage): boolean {
  const { src, dest, body } = copy.event
  const answer = findAnswer(run, copy)
  if (answer === undefined) return false
  const stored = run
    .events('learn')
    .map((learn) => run.triggerOf(learn).message)
    .find(
      (other) => other?.event.src === src && other.event.dest === dest && other.event.body.type === body.type,
    )
  const ack = stored && findAnswer(run, stored)
  const ackWords = new Set([copy, ack].flatMap(listWords))
  return ack === undefined || listWords(answer).every((word) => ackWords.has(word))
}

/** A value that the receiver of `copy` still lacked, because an earlier message on the link was lost or delayed. */
function findSkippedValue(run: Run, { event }: SentMessage, delivery: TraceEvent): Value | undefined {
  const isStillToCome = (other: TraceEvent | undefined) => other === undefined || other.id > delivery.id
  return run
    .messages({ from: event.src, to: event.dest, type: event.body.type })
    .filter((earlier) => earlier.event.id < event.id && isStillToCome(earlier.deliveries[0]))
    .flatMap((earlier) => findPayloadValues(earlier.event.body, run.replicas.stored))
    .find(
      (value) =>
        !containsValue(event.body, value) && isStillToCome(run.replicas.learned(value).get(event.dest)),
    )
}

function wasReceived({ reachableAt = 0 }: StalledLink, copy: SentMessage): boolean {
  return hasArrived(copy) && (copy.deliveries[0]?.at ?? 0) >= reachableAt
}

/** The last step, if the sender pushed the value, and nothing else happened on the link. */
function describeMissingRetry(run: Run, link: StalledLink, history: LinkHistory): Step | undefined {
  const { from, to, value, until } = link
  const { copies, transmission, lost, exchange, recovery, retryableAt } = history
  const hasOtherTraffic = lost.length + exchange.length > 0
  if (!transmission || transmission.isReply || link.isEncoded || hasOtherTraffic) return undefined
  const prefix = recovery ? `${describeRecovery(run, recovery).text} ` : ''
  const wasOnlyTry = copies.length === 1 && until >= run.endsAt
  const interval = formatInterval(run, transmission.event.at, until)
  const text = wasOnlyTry
    ? `${from} never resent ${formatValue(value)} to ${to}.`
    : `${from} didn't resend ${formatValue(value)} to ${to} ${interval}.`
  return step.missing(retryableAt, prefix + text + describeLaterSend(run, link), toSubject(link))
}

/** The messages that the two nodes exchanged instead, or the one after which they stopped. */
function describeLaterTraffic(run: Run, { value, until }: StalledLink, history: LinkHistory): Step[] {
  const { transmission, lost, pending, recovery, silence, exchange, lastId, retryableAt } = history
  const steps = pending?.reply ? [step.sent(pending), step.received(pending.reply)] : []
  if (recovery) steps.push(describeRecovery(run, recovery))
  if (silence) {
    const { src, dest, body, at: sentAt } = silence.event
    const shown = [transmission, pending, ...lost]
    const last = silence.reply && isLost(silence.reply) ? silence.reply : silence
    if (!shown.includes(last)) steps.push(step.sent(last))
    const text = `${src} sent ${dest} no further "${body.type}" ${formatInterval(run, sentAt, until)}.`
    const silentAt = Math.max(retryableAt, sentAt, silence.reply?.event.at ?? 0)
    steps.push(step.cause(step.missing(silentAt, text, toSubject({ from: src, to: dest, value }))))
    return steps
  }
  // A reply to a batch of other values may have been taken as an ack for this one, which is explanation enough.
  if (pending && carriesValues(run, pending)) return steps
  return [...steps, ...exchange.map((message) => describeReceipt(message, lastId))]
}

/** Counts the sender's messages. Any of them may have carried the value, in an encoding that we can't read. */
function describeEncodedSends(run: Run, link: StalledLink, at: number): Step {
  const { from, to, since } = link
  const sends = findSends(run, link)
  const count = pluralize(sends.length, 'message')
  const text = `From ${formatTime(since.at)} on, ${from} sent ${to} ${count}${formatDeadline(run, link)}`
  if (sends.length === 0) return step.missing(at, `${text}.`, toSubject(link))
  const arrived = sends.filter(hasArrived).length
  return step.note(at, `${text}, and ${arrived} arrived. ${customEncodingNote}`, toSubject(link))
}

/** Says that the value wasn't sent, either by the sender or by any node. */
function describeMissingSend(run: Run, link: StalledLink, history: LinkHistory, at: number): Step[] {
  const { from, to, value, since, until } = link
  const { transmission, lost, pending, silence, exchange, lastId } = history
  const label = formatValue(value)
  const batches = describeBatches(run, link, lastId)
  // The sender may have had no reason to send, if the receiver's request was lost or if it didn't know of a restart.
  const isSenderExcused =
    since.kind === 'crash' ||
    (silence ? [silence] : lost.filter((message) => !isOnlyPush(run, message))).some(
      ({ event }) => event.src === to,
    )
  const sends = run.messages({ to, carrying: value, until })
  if (isSenderExcused && !sends.some(({ event }) => event.at > at)) {
    const text = `No ${sends.length > 0 ? 'later ' : ''}message to ${to} carried ${label}${formatDeadline(run, link)}.`
    return [step.missing(at, text + batches, { node: to, value })]
  }
  const missing = step.missing(at, describeUnsent(run, link, history) + batches, toSubject(link))
  const isLinkUnused = !transmission && !silence && !pending && exchange.length === 0
  return isLinkUnused ? [missing, ...summarizeSends(run, value, from, at, until)] : [missing]
}

function describeUnsent(
  run: Run,
  link: StalledLink,
  { transmission }: Pick<Attempts, 'transmission'>,
): string {
  const { from, to, value, since } = link
  const when = transmission ? ' again' : since.kind === 'crash' ? ' after the crash' : ''
  const deadline = formatDeadline(run, link)
  const verb = deadline ? "didn't send" : 'never sent'
  return `${from} ${verb} ${formatValue(value)} to ${to}${when}${deadline}.${describeLaterSend(run, link)}`
}

/** The sender's messages to the receiver while the link was stalled. */
function findSends(run: Run, { from, to, since, until }: StalledLink): SentMessage[] {
  return run.messages({ from, to, until }).filter(({ event }) => isAfter(event, since))
}

function toSubject({ from, to, value }: Pick<StalledLink, 'from' | 'to' | 'value'>) {
  return { node: from, link: { from, to }, value }
}

/** The lost copies from the last node to send the receiver the value, if that node then crashed. */
function findCopiesBeforeCrash(run: Run, { to, value, until }: StalledLink): SentMessage[] {
  const copies = run.messages({ to, carrying: value, until })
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

/** The last steps, if the transmission was still in flight, or if no handler accepted it. */
function describeOutcome(run: Run, link: StalledLink, message: SentMessage): Step[] | undefined {
  const { to, value, until, reachableAt = 0 } = link
  const { event, deliveries, drops, isReply, reply } = message
  const sent = step.sent(message, value)
  const [drop] = drops
  const [delivery] = deliveries
  if (drop?.reason === 'unhandled') return [step.cause({ ...sent, node: to })]
  if (drop?.reason === 'filter' && reachableAt > 0 && drop.at > reachableAt)
    return [step.cause({ ...sent, node: to })]
  if (isLost(message) || (delivery && delivery.at < reachableAt)) return undefined
  if (delivery === undefined || delivery.at > until) {
    const at = Math.min(until, run.trace.end.at)
    return [sent, step.note(at, 'The message was still in flight.', toSubject(link))]
  }
  if (reply?.event.body.type === 'error') {
    const { code, text } = reply.event.body
    const error = `${to} replied with error ${code}${text ? ` (${text})` : ''}.`
    return [sent, step.cause(step.event(reply.event, error, value))]
  }
  if (event.body.in_reply_to === undefined || isReply) return undefined
  const text =
    `${to} received the "${event.body.type}" but ran no handler: ` +
    'its "in_reply_to" marks it as a reply, and no request was pending.'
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
  const sizes = run
    .messages({ from, to, until })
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
