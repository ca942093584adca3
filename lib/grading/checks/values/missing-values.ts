import type { Value } from '../../../simulator/protocol/message.ts'
import { valueKey } from '../../../simulator/protocol/message.ts'
import type { Topology } from '../../../simulator/trace/plan.ts'
import { containsValue, type Operation, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import {
  formatList,
  formatNumber,
  formatOccurrences,
  formatTime,
  formatType,
  formatValue,
  pluralize,
} from '../format.ts'
import type { Run } from '../run.ts'
import { explainStall } from '../spread-patterns/describe.ts'
import { customEncodingNote, usesCustomEncoding } from './encoded-values.ts'
import { findPayloadValues } from './values-in-message.ts'

/**
 * Tells, in sentences, where a value's spread stopped: the request that brought it in, the last step it made on the
 * way to a node that lacks it, and what became of the message that should have carried it on.
 */
export function explainMissingValue(run: Run, value: Value, missing: string[], write: Operation): string[] {
  const learned = run.index.replicaState.get(valueKey(value))?.learned ?? new Map()
  const chain = [
    `${write.client} sent ${formatValue(value)} to ${write.node} at ${formatTime(write.invokedAt)}.`,
  ]
  if (!learned.has(write.node)) {
    chain.push(
      `${write.node} answered${write.reply === undefined ? ' nothing' : ` at ${formatTime(write.reply.at)}`}, but never showed the value itself.`,
    )
    if (missing.includes(write.node)) return [...chain, ...explainSends(run, value, write.node)]
  }
  const edge = lastEdge(run, learned, missing)
  if (edge === undefined) return [...chain, ...explainSends(run, value, write.node)]
  const [from, to] = edge
  const knewAt = learned.get(from)?.at ?? write.invokedAt
  const isOrigin = from === write.node
  if (!isOrigin) chain.push(`It reached ${from} at ${formatTime(knewAt)}${wayOf(run, value, from)}.`)
  chain.push(...explainEdge(run, value, from, to))
  return chain
}

/** From somebody who learned the value to somebody who lacks it, along an edge where there is a topology. */
function lastEdge(
  run: Run,
  learned: Map<string, { at: number }>,
  missing: string[],
): [string, string] | undefined {
  const knowers = [...learned].sort(([, a], [, b]) => a.at - b.at).map(([node]) => node)
  // Not every neighbour need tell a node: where the edges in use are a tree's, only one of them does.
  const used = new Set(run.index.serverMessages.map(({ event }) => `${event.src} ${event.dest}`))
  const map = mapOf(run)
  const edges = missing
    .filter((to) => !learned.has(to))
    .flatMap((to) =>
      knowers.filter((from) => map?.[to]?.includes(from) ?? true).map((from): [string, string] => [from, to]),
    )
  const edge = edges.find(([from, to]) => used.has(`${from} ${to}`)) ?? edges[0]
  if (edge !== undefined) return edge
  const forgetful = missing.find((node) => learned.has(node))
  return forgetful === undefined ? undefined : [forgetful, forgetful]
}

/** The topology, where nodes keep to it: for an overlay of their own it is advice, and says nobody's neighbours. */
function mapOf({ trace, index }: Run): Topology | undefined {
  const { topology } = trace.plan
  const isKept = index.serverMessages.every(
    ({ event: { src, dest } }) =>
      src === dest || topology?.[src]?.includes(dest) || topology?.[dest]?.includes(src),
  )
  return isKept ? topology : undefined
}

function explainEdge(run: Run, value: Value, from: string, to: string): string[] {
  if (from === to) return explainLoss(run, value, to)
  if (usesCustomEncoding(run)) return explainEncoded(run, value, from, to)
  const sends = sendsTo(run, value, to).filter(({ event }) => event.src === from)
  const [last] = sends.slice(-1)
  if (last === undefined) {
    const neighbour = mapOf(run) === undefined ? '' : ', its neighbour'
    const how = explainStall({ run, value, from, to })
    return [
      `${from} never sent it to ${to}${neighbour}.`,
      ...(how.length > 0 ? how : explainSends(run, value, from)),
    ]
  }
  const how = explainStall({ run, value, from, to })
  return [describeDeliveryOutcome(last, value, sends.length, how)]
}

/** All that can be told of messages that we can't read. */
function explainEncoded({ index }: Run, value: Value, from: string, to: string): string[] {
  const since = index.replicaState.get(valueKey(value))?.learned.get(from)?.at ?? 0
  const sent = index.serverMessages.filter(
    ({ event }) => event.src === from && event.dest === to && event.at >= since,
  )
  if (sent.length === 0)
    return [`${from} never sent it to ${to}.`, `From then on ${from} sent ${to} nothing at all.`]
  const arrived = sent.filter(({ deliveries }) => deliveries.length > 0).length
  return [
    `From then on ${from} sent ${to} ${pluralize(sent.length, 'message')}; ${formatNumber(arrived)} arrived.`,
    customEncodingNote,
  ]
}

/** A node showed the value once and does not any more: it dropped it, or a crash took it. */
function explainLoss(run: Run, value: Value, node: string): string[] {
  const last = run.trace.events.findLast(
    (event) =>
      (event.kind === 'crash' && event.node === node) ||
      (event.kind === 'forget' && event.node === node && event.value === value),
  )
  const at = formatTime(last?.at ?? run.trace.end.at)
  if (last?.kind !== 'crash') return [`${node} knew it and then no longer showed it, from ${at} on.`]
  const again = sendsTo(run, value, node).filter(({ event }) => event.at >= last.at)
  const [latest] = again.slice(-1)
  const crashed = `${node} crashed at ${at}, and what it knew was gone.`
  if (usesCustomEncoding(run)) return [crashed, customEncodingNote]
  if (latest !== undefined) return [crashed, describeDeliveryOutcome(latest, value, again.length)]
  const near = mapOf(run)?.[node] ?? run.trace.plan.nodes
  const holders = run.index.replicaState.get(valueKey(value))?.holders ?? new Set()
  const hows = near
    .filter((from) => from !== node && holders.has(from))
    .map((from) => explainStall({ run, value, from, to: node }))
  return [crashed, `Nobody sent it to ${node} after that.`, ...(hows.find(({ length }) => length > 0) ?? [])]
}

/** The node-to-node messages that carried the value to a node, in order. */
function sendsTo(run: Run, value: Value, node: string): SentMessage[] {
  return run.index.serverMessages.filter(
    ({ event }) => event.dest === node && containsValue(event.body, value),
  )
}

/** What a node did send of the value, for contrast with what it did not. */
function explainSends(run: Run, value: Value, node: string): string[] {
  if (usesCustomEncoding(run)) return []
  const sends = run.index.serverMessages.filter(
    ({ event }) => event.src === node && containsValue(event.body, value),
  )
  if (sends.length > 0) {
    const dests = [...new Set(sends.map(({ event }) => event.dest))]
    const [only = ''] = dests
    const back = dests.length === 1 && only === teacherOf(run, value, node) ? ', from which it had it' : ''
    return [`${node} sent it to ${formatList(dests)} only${back}.`]
  }
  if (run.trace.plan.nodes.length === 1) return []
  const any = run.index.serverMessages.filter(({ event }) => event.src === node)
  if (any.length === 0) return [`${node} sent no message to any node in the whole run.`]
  const [only] = any
  if (only !== undefined && any.length === 1) {
    const known = new Set([...run.index.replicaState.values()].map((knowledge) => knowledge.value))
    const held = findPayloadValues(only.event.body, known).map(formatValue)
    return [
      `The one message that ${node} sent ${held.length === 0 ? 'did not carry it' : `carried ${formatList(held)}`}.`,
    ]
  }
  return [`None of the ${pluralize(any.length, 'message')} that ${node} sent carried it.`]
}

export function describeDeliveryOutcome(
  { event, deliveries, drops, isReply, reply }: SentMessage,
  value: Value,
  times: number,
  how: string[] = [],
): string {
  const inAll = times === 1 ? 'It was not sent again.' : `It was sent ${formatOccurrences(times)} in all.`
  const again = how[0] ?? inAll
  const sent = `${event.src} sent ${formatValue(value)} to ${event.dest} at ${formatTime(event.at)}`
  const [drop] = drops
  const [delivery] = deliveries
  // A copy that got through counts, whatever became of another one.
  if (delivery !== undefined && drop?.reason !== 'filter' && drop?.reason !== 'unhandled') {
    const arrived = `${sent}, in ${formatType(event.body.type)} that arrived at ${formatTime(delivery.at)}`
    // The runtime hands these to whoever awaits an answer, and here nobody does.
    if (event.body.in_reply_to !== undefined && !isReply) return `${arrived}; ${takenForAnswer}`
    if (reply?.event.body.type === 'error') {
      const { code, text } = reply.event.body
      return `${arrived}; ${event.dest} answered error ${code}${text ? ` (${text})` : ''}.`
    }
    return `${arrived}; ${event.dest} did not keep it.`
  }
  switch (drop?.reason) {
    case 'loss':
      return `${sent}; the network lost the message. ${again}`
    case 'cut':
      return `${sent}; the partition "${drop.by}" dropped it at ${formatTime(drop.at)}. ${again}`
    case 'crashed':
      return `${sent}; ${event.dest} was down when it arrived at ${formatTime(drop.at)}. ${again}`
    case 'sender-crashed':
      return `${sent}; ${event.src} crashed before the message left it. ${again}`
    case 'filter':
      return `${sent}; ${event.dest}'s own node.filter refused it at ${formatTime(drop.at)}. ${again}`
    case 'unhandled':
      return `${sent}, in ${formatType(event.body.type)} that arrived at ${formatTime(drop.at)}; ${event.dest} has no handler for "${event.body.type}".`
    case 'no-such-node':
      return `${sent}; there is no node of that name.`
    case undefined:
      return `${sent}; it was still on its way when the run ended.`
  }
}

function wayOf(run: Run, value: Value, node: string): string {
  const teacher = teacherOf(run, value, node)
  return teacher === undefined ? '' : ` in a message from ${teacher}`
}

/** By whose message a node learned a value. */
function teacherOf(run: Run, value: Value, node: string): string | undefined {
  const learn = run.index.replicaState.get(valueKey(value))?.learned.get(node)
  const cause = learn?.cause === undefined ? undefined : run.trace.events[learn.cause]
  return cause?.kind === 'deliver' ? cause.src : undefined
}

const takenForAnswer =
  'it carried an "in_reply_to", so it was taken for an answer that nobody awaits, and no handler saw it.'
