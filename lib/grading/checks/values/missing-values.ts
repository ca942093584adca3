import { isClient, type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Topology } from '../../../simulator/trace/plan.ts'
import { containsValue, type Operation, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import { formatList, formatNumber, formatValue, pluralize } from '../format.ts'
import type { Run } from '../run.ts'
import { explainStall } from '../spread-patterns/describe.ts'
import type { StalledLink } from '../spread-patterns/stall.ts'
import { type Step, step } from '../steps.ts'
import { customEncodingNote, usesCustomEncoding } from './encoded-values.ts'

/** Traces a value from the client's write to the point where it stopped spreading toward the `missing` nodes. */
export function explainMissingValue(run: Run, value: Value, missing: string[], write: Operation): Step[] {
  const learned = run.replicas.learned(value)
  const { node: origin, invokedAt, reply } = write
  const steps = [step.requested(write, value)]
  const originAt = learned.get(origin)?.at ?? reply?.at ?? invokedAt
  if (!learned.has(origin)) {
    const text = `${origin} ${reply ? 'replied but' : "didn't reply and"} never stored ${formatValue(value)}.`
    steps.push(step.missing(originAt, text, { node: origin, value }))
    if (missing.includes(origin)) return [...steps, ...summarizeSends(run, value, origin, originAt)]
  }
  const link = findStalledLink(run, value, missing)
  const node = link?.from ?? missing.find((candidate) => learned.has(candidate))
  if (node === undefined) return [...steps, ...summarizeSends(run, value, origin, originAt)]
  const learn = learned.get(node)
  if (learn !== undefined && node !== origin) steps.push(describeArrival(run, learn))
  return [...steps, ...(link ? explainLink(link, learn?.at ?? invokedAt) : explainLoss(run, value, node))]
}

/** Explains why `message`, the last of `attempts` that carried the value, didn't get it stored at the receiver. */
function describeDeliveryOutcome(run: Run, message: SentMessage, value: Value, attempts: number): Step[] {
  const { event, deliveries, drops, isReply, reply } = message
  const { src, dest, body } = event
  const sent = step.sent(message, value)
  const subject = { node: src, link: { from: src, to: dest }, value }
  const [drop] = drops
  const [delivery] = deliveries
  if (drop?.reason === 'unhandled') return [step.cause({ ...sent, node: dest })]
  if (delivery !== undefined && drop?.reason !== 'filter') {
    let outcome = `didn't store ${formatValue(value)}`
    if (body.in_reply_to !== undefined && !isReply) {
      outcome = 'ran no handler: its "in_reply_to" marks it as a reply, and no request was pending'
    } else if (reply?.event.body.type === 'error') {
      const { code, text } = reply.event.body
      const error = `${dest} replied with error ${code}${text ? ` (${text})` : ''}.`
      return [sent, step.cause(step.event(reply.event, error, value))]
    }
    return [
      sent,
      step.cause(step.event(delivery, `${dest} received the "${body.type}" but ${outcome}.`, value)),
    ]
  }
  if (drop === undefined)
    return [sent, step.note(run.trace.end.at, 'The run ended with the message still in flight.', subject)]
  const recovery = findRecovery(run, drop)
  const prefix = recovery === undefined ? '' : `${step.fault(recovery).text} `
  const retries = attempts === 1 ? 'never retried' : `didn't retry after attempt ${formatNumber(attempts)}`
  return [sent, step.missing((recovery ?? drop).at, `${prefix}${src} ${retries}.`, subject)]
}

/** The delivery from a peer that gave a node a value, or else the state change itself. */
export function describeArrival({ trace, index }: Run, learn: EventOf<'learn'>): Step {
  const cause = trace.events[learn.cause ?? -1]
  const message = cause?.kind === 'deliver' && !isClient(cause.src) && index.sent[cause.message]
  return message ? step.received(message, learn.value) : step.stateChanged(learn)
}

/** The heal or restart after which a retry could have succeeded. */
function findRecovery({ trace }: Run, { id, reason, by: partition, dest }: EventOf<'drop'>) {
  return trace.events.find(
    (event): event is EventOf<'heal' | 'start'> =>
      event.id > id &&
      ((reason === 'partition' && event.kind === 'heal' && event.name === partition) ||
        (reason === 'crashed' && event.kind === 'start' && event.node === dest)),
  )
}

function findStalledLink(run: Run, value: Value, missing: string[]): StalledLink | undefined {
  const learned = run.replicas.learned(value)
  const topology = getTopologyInUse(run)
  const links = missing
    .filter((to) => !learned.has(to))
    .flatMap((to) => [...learned.keys()].map((from) => ({ run, value, from, to })))
    .filter(({ from, to }) => topology?.[to]?.includes(from) ?? true)
  // Prefer a link that carried traffic in either direction, because a spanning tree leaves most links unused on purpose.
  const used = new Set(run.index.serverMessages.map(({ event }) => `${event.src} ${event.dest}`))
  return (
    links.find(({ from, to }) => used.has(`${from} ${to}`)) ??
    links.find(({ from, to }) => used.has(`${to} ${from}`)) ??
    links[0]
  )
}

/** The plan's topology, unless the program ignores it and builds its own overlay. */
function getTopologyInUse({ trace, index }: Run): Topology | undefined {
  const { topology } = trace.plan
  const isFollowed = index.serverMessages.every(
    ({ event: { src, dest } }) =>
      src === dest || topology?.[src]?.includes(dest) || topology?.[dest]?.includes(src),
  )
  return isFollowed ? topology : undefined
}

function explainLink(link: StalledLink, learnedAt: number): Step[] {
  const { run, value, from, to } = link
  if (usesCustomEncoding(run)) return [describeEncodedTraffic(link, learnedAt)]
  const sends = run.messages({ from, to, carrying: value })
  const last = sends.at(-1)
  const stall = explainStall(link)
  if (last === undefined) {
    const context = stall.length > 0 ? stall : summarizeSends(run, value, from, learnedAt)
    return [step.neverSent(learnedAt, from, to, value), ...context]
  }
  const outcome = describeDeliveryOutcome(run, last, value, sends.length)
  // A stall pattern can only explain a missing retry, not what the receiver did.
  return outcome.at(-1)?.kind === 'missing' ? [...outcome, ...stall] : outcome
}

function describeEncodedTraffic({ run, value, from, to }: StalledLink, since: number): Step {
  const sends = run.index.serverMessages.filter(
    ({ event }) => event.src === from && event.dest === to && event.at >= since,
  )
  const subject = { node: from, link: { from, to }, value }
  if (sends.length === 0) return step.missing(since, `${from} sent nothing to ${to} after that.`, subject)
  const delivered = sends.filter(({ deliveries }) => deliveries.length > 0).length
  const text = `After that, ${from} sent ${to} ${pluralize(sends.length, 'message')}, and ${formatNumber(delivered)} arrived.`
  return step.note(since, `${text} ${customEncodingNote}`, subject)
}

/** The node had the value, then discarded it or crashed. */
function explainLoss(run: Run, value: Value, node: string): Step[] {
  const loss = run.trace.events.findLast(
    (event): event is EventOf<'crash' | 'forget'> =>
      (event.kind === 'crash' || (event.kind === 'forget' && event.value === value)) && event.node === node,
  )
  if (loss === undefined) return []
  if (loss.kind === 'forget') return [step.cause(step.stateChanged(loss))]
  const crash = step.fault(loss)
  if (usesCustomEncoding(run)) return [crash, step.note(loss.at, customEncodingNote)]
  const resends = run.messages({ to: node, carrying: value }).filter(({ event }) => event.at >= loss.at)
  const last = resends.at(-1)
  if (last !== undefined) return [crash, ...describeDeliveryOutcome(run, last, value, resends.length)]
  const holders = run.index.replicaState.get(valueKey(value))?.holders
  const stalls = (getTopologyInUse(run)?.[node] ?? run.trace.plan.nodes)
    .filter((from) => from !== node && holders?.has(from))
    .flatMap((from) => explainStall({ run, value, from, to: node }))
  const text = `No node sent ${formatValue(value)} to ${node} after the crash.`
  return [crash, step.missing(loss.at, text, { node, value }), ...stalls.slice(0, 1)]
}

/** Lists where a node did send the value, for contrast with where it didn't. */
function summarizeSends(run: Run, value: Value, node: string, at: number): Step[] {
  if (usesCustomEncoding(run) || run.trace.plan.nodes.length === 1) return []
  const note = (text: string) => [step.note(at, text, { node, value })]
  const sends = run.index.serverMessages.map(({ event }) => event).filter(({ src }) => src === node)
  if (sends.length === 0) return note(`${node} sent nothing to any node during the run.`)
  const label = formatValue(value)
  const dests = new Set(sends.filter(({ body }) => containsValue(body, value)).map(({ dest }) => dest))
  if (dests.size === 0)
    return note(`${node} sent ${pluralize(sends.length, 'message')} to other nodes, but none with ${label}.`)
  const cause = run.trace.events[run.replicas.learned(value).get(node)?.cause ?? -1]
  const isEcho = dests.size === 1 && cause?.kind === 'deliver' && dests.has(cause.src)
  return note(`${node} sent ${label} only ${isEcho ? 'back to' : 'to'} ${formatList([...dests])}.`)
}

/** A sentence to append to a message that names only the first of `total` affected values. */
export function describeOtherValues(total: number): string {
  return total === 1 ? '' : ` ${pluralize(total - 1, 'other value')} had the same problem.`
}
