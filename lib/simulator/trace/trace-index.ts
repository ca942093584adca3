import { type Body, isClient, isHeader, type Json, type Value, valueKey } from '../protocol/message.ts'
import type { EventOf, ReplicaRecord, TraceEvent } from './event.ts'
import type { Trace } from './trace.ts'

/** A message's whole life. A duplicated message has two deliveries; one still on its way at the end has none. */
export type SentMessage = {
  event: EventOf<'send'>
  deliveries: EventOf<'deliver'>[]
  drops: EventOf<'drop'>[]
  /** Whether it answers a request that had arrived; an `in_reply_to` alone makes no answer. */
  isReply: boolean
  /** The first answer to it that was sent, whether or not it arrived. */
  reply: SentMessage | undefined
}

/** A client's request and what came of it. */
export type Operation = {
  client: string
  node: string
  request: Body
  invokedAt: number
  sent: SentMessage
  /** What the client received before it stopped waiting; it may be an error. */
  reply: { at: number; body: Body } | undefined
  /** Simulated milliseconds at which the client stopped waiting, if it did. */
  timedOutAt: number | undefined
}

/** Who came to know a value, when, and through which event; `holders` are those who still know it at the end. */
export type ValueReplicas = {
  value: Value
  record: ReplicaRecord | undefined
  learned: Map<string, EventOf<'learn'>>
  holders: Set<string>
}

/** What is worth knowing about a run, gathered in one pass over its events. */
export type TraceIndex = {
  /** By message number. */
  sent: SentMessage[]
  /** Clients' requests in the order they were made, the harness's own `topology` requests (client c0) included. */
  operations: Operation[]
  /** Node-to-node messages. */
  serverMessages: SentMessage[]
  /** By `valueKey`. */
  replicaState: Map<string, ValueReplicas>
  /** Nodes that are up at the end. */
  liveNodes: Set<string>
  /** When the last client request was made. */
  lastInvokedAt: number
}

export function indexTrace({ plan, events }: Trace): TraceIndex {
  const facts: TraceIndex = {
    sent: [],
    operations: [],
    serverMessages: [],
    replicaState: new Map(),
    liveNodes: new Set(plan.nodes),
    lastInvokedAt: 0,
  }
  const open: Open = { operations: new Map(), requests: new Map() }
  for (const event of events) gather(event, facts, open)
  return facts
}

/** What awaits an answer: clients' operations, and requests, each arrival of which may be answered once. */
type Open = {
  operations: Map<string, Operation>
  requests: Map<string, { sent: SentMessage; arrivals: number }>
}

function gather(event: TraceEvent, facts: TraceIndex, open: Open): void {
  switch (event.kind) {
    case 'send':
      gatherSend(event, facts, open)
      break
    case 'deliver': {
      const sent = facts.sent[event.message]
      // To push onto an empty list would reserve room for 17, and nearly all messages arrive once.
      if (sent?.deliveries.length === 0) sent.deliveries = [event]
      else sent?.deliveries.push(event)
      if (isClient(event.dest)) gatherAnswer(event, facts, open)
      else gatherArrival(event, facts, open)
      break
    }
    case 'drop':
      facts.sent[event.message]?.drops.push(event)
      break
    case 'give-up': {
      const operation = facts.operations.find(({ sent }) => sent.event.message === event.message)
      if (operation !== undefined) operation.timedOutAt = event.at
      break
    }
    case 'learn': {
      const key = valueKey(event.value)
      const known = facts.replicaState.get(key) ?? {
        value: event.value,
        record: event.record,
        learned: new Map(),
        holders: new Set(),
      }
      facts.replicaState.set(key, known)
      if (!known.learned.has(event.node)) known.learned.set(event.node, event)
      known.holders.add(event.node)
      break
    }
    case 'forget':
      facts.replicaState.get(valueKey(event.value))?.holders.delete(event.node)
      break
    case 'crash':
      facts.liveNodes.delete(event.node)
      for (const { holders } of facts.replicaState.values()) holders.delete(event.node)
      break
    case 'start':
      facts.liveNodes.add(event.node)
      break
    case 'pause':
    case 'resume':
    case 'clock':
    case 'cut':
    case 'heal':
    case 'timer':
    case 'repeat':
    case 'unreadable':
    case 'log':
      break
  }
}

function gatherSend(event: EventOf<'send'>, facts: TraceIndex, open: Open): void {
  const id = event.body.in_reply_to
  const asked = id === undefined ? undefined : open.requests.get(`${event.dest} ${event.src} ${id}`)
  const isAnswer = asked !== undefined && asked.arrivals > 0
  const sent: SentMessage = { event, deliveries: [], drops: [], isReply: isAnswer, reply: undefined }
  if (isAnswer) {
    asked.arrivals--
    asked.sent.reply ??= sent
  }
  facts.sent[event.message] = sent
  if (!isClient(event.src)) {
    if (!isClient(event.dest)) facts.serverMessages.push(sent)
    return
  }
  const { src: client, dest: node, body: request, at: invokedAt } = event
  const operation = { client, node, request, invokedAt, sent, reply: undefined, timedOutAt: undefined }
  facts.operations.push(operation)
  open.operations.set(`${client} ${request.msg_id}`, operation)
  facts.lastInvokedAt = invokedAt
}

function gatherArrival(
  { message, src, dest }: EventOf<'deliver'>,
  facts: TraceIndex,
  { requests }: Open,
): void {
  const sent = facts.sent[message]
  const id = sent?.event.body.msg_id
  if (sent === undefined || id === undefined) return
  const key = `${src} ${dest} ${id}`
  requests.set(key, { sent, arrivals: (requests.get(key)?.arrivals ?? 0) + 1 })
}

function gatherAnswer(event: EventOf<'deliver'>, facts: TraceIndex, open: Open): void {
  const body = facts.sent[event.message]?.event.body
  if (body?.in_reply_to === undefined) return
  const operation = open.operations.get(`${event.dest} ${body.in_reply_to}`)
  // Only the first answer, from the node that was asked, within the client's patience.
  if (operation === undefined || operation.node !== event.src || operation.reply !== undefined) return
  if (operation.timedOutAt === undefined) operation.reply = { at: event.at, body }
}

/** True for what budgets call a forward: a node-to-node message that answers no request. */
export function isForward(sent: SentMessage): boolean {
  return !sent.isReply
}

/** False for what a node sends to itself. */
export function isToOtherNode({ event: { src, dest } }: SentMessage): boolean {
  return src !== dest
}

/** Whether a body holds this value anywhere: as itself, not as a part of a text or a field's name. */
export function containsValue(body: Json | Body | undefined, value: Value): boolean {
  if (body === value) return true
  if (typeof body !== 'object' || body === null) return false
  if (Array.isArray(body)) return body.some((item) => containsValue(item, value))
  for (const field in body) {
    if (!isHeader(field) && containsValue(body[field] ?? null, value)) return true
  }
  return false
}
