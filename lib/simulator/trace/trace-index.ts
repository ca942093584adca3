import { type Body, harnessClientId, isClient, isHeader, type Json, type Value } from '../protocol/message.ts'
import type { EventOf, TraceEvent } from './event.ts'
import { createTraceReader, type TraceFold } from './incremental.ts'
import { readPayload } from './lazy-body.ts'
import type { Plan } from './plan.ts'
import { closeSpan, openSpan, type ReplicaState } from './replica-state.ts'
import type { Trace } from './trace.ts'

/** A message and its outcome. A duplicated message has two deliveries, and one still in flight has none. */
export type SentMessage = {
  event: EventOf<'send'>
  deliveries: EventOf<'deliver'>[]
  drops: EventOf<'drop'>[]
  /** True only if `in_reply_to` matches a request that was delivered. */
  isReply: boolean
  /** The first reply sent, whether or not it arrived. */
  reply: SentMessage | undefined
}

/** A client request and its outcome. */
export type Operation = {
  client: string
  node: string
  request: Body
  invokedAt: number
  sent: SentMessage
  /** The reply received before the timeout. It may be an error. */
  reply: { at: number; body: Body } | undefined
  timedOutAt: number | undefined
  /** What looks like the reply, but has a missing or wrong `in_reply_to`. Unset if the node also replied properly. */
  unmatchedReply?: EventOf<'send'>
}

/** Lookup tables built in one pass over a trace. */
export type TraceIndex = {
  /** Indexed by message ID. */
  sent: SentMessage[]
  /** Client requests in invocation order, including those from the harness (client c0). */
  operations: Operation[]
  /** Node-to-node messages. */
  serverMessages: SentMessage[]
  replicaState: ReplicaState
  /** Nodes that are up at the end. */
  liveNodes: Set<string>
  lastInvokedAt: number
}

export function indexTrace(trace: Trace): TraceIndex {
  return createTraceReader(foldIndex(trace.plan))(trace)
}

/** Extends one index in place. */
export function foldIndex(plan: Plan): TraceFold<TraceIndex> {
  const index: TraceIndex = {
    sent: [],
    operations: [],
    serverMessages: [],
    replicaState: new Map(),
    liveNodes: new Set(plan.nodes),
    lastInvokedAt: 0,
  }
  const pending: PendingRequests = { operations: new Map(), requests: new Map(), latest: new Map() }
  return { append: (event, trace) => indexEvent(event, trace, index, pending), read: () => index }
}

/** Used to match replies to requests. Each delivery of a request allows one reply. */
type PendingRequests = {
  operations: Map<string, Operation>
  requests: Map<string, { sent: SentMessage; arrivals: number }>
  /** The last request that each client sent to each node. */
  latest: Map<string, Operation>
}

function indexEvent(event: TraceEvent, trace: Trace, index: TraceIndex, pending: PendingRequests): void {
  switch (event.kind) {
    case 'send':
      indexSend(event, index, pending)
      break
    case 'deliver': {
      const sent = index.sent[event.message]
      // Most messages arrive once, and V8 allocates 17 slots on the first push to an empty array.
      if (sent?.deliveries.length === 0) sent.deliveries = [event]
      else sent?.deliveries.push(event)
      if (isClient(event.dest)) indexClientReply(event, index, pending)
      else indexRequestDelivery(event, index, pending)
      break
    }
    case 'drop':
      index.sent[event.message]?.drops.push(event)
      break
    case 'timeout': {
      const operation = index.operations.findLast(({ sent }) => sent.event.message === event.message)
      if (operation !== undefined) operation.timedOutAt = event.at
      break
    }
    case 'learn':
      openSpan(index.replicaState, event, trace.events)
      break
    case 'forget':
      closeSpan(index.replicaState.get(event.value), event)
      break
    case 'crash':
      index.liveNodes.delete(event.node)
      for (const replicas of index.replicaState.values()) closeSpan(replicas, event)
      break
    case 'start':
      index.liveNodes.add(event.node)
      break
    case 'pause':
    case 'resume':
    case 'clock':
    case 'partition':
    case 'heal':
    case 'timer':
    case 'repeat':
    case 'restamp':
    case 'unreadable':
    case 'log':
      break
  }
}

function indexSend(event: EventOf<'send'>, index: TraceIndex, pending: PendingRequests): void {
  const id = event.body.in_reply_to
  // Clients compare IDs strictly, so "1" doesn't answer request 1.
  const isComparable = isClient(event.dest) ? typeof id === 'number' : id !== undefined
  const matched = !isComparable ? undefined : pending.requests.get(`${event.dest} ${event.src} ${id}`)
  const isReply = matched !== undefined && matched.arrivals > 0
  const sent: SentMessage = { event, deliveries: [], drops: [], isReply, reply: undefined }
  if (isReply) {
    matched.arrivals--
    matched.sent.reply ??= sent
  }
  index.sent[event.message] = sent
  if (!isClient(event.src)) {
    if (isClient(event.dest)) indexUnmatchedReply(sent, pending)
    else index.serverMessages.push(sent)
    return
  }
  const { src: client, dest: node, body: request, at: invokedAt } = event
  const operation = { client, node, request, invokedAt, sent, reply: undefined, timedOutAt: undefined }
  index.operations.push(operation)
  pending.operations.set(`${client} ${request.msg_id}`, operation)
  pending.latest.set(`${client} ${node}`, operation)
  index.lastInvokedAt = invokedAt
}

function indexUnmatchedReply({ event, isReply }: SentMessage, { latest }: PendingRequests): void {
  const operation = latest.get(`${event.dest} ${event.src}`)
  if (operation === undefined) return
  const { sent, request, timedOutAt } = operation
  if (sent.reply !== undefined) delete operation.unmatchedReply
  else if (!isReply && sent.deliveries.length > 0 && timedOutAt === undefined)
    if ([`${request.type}_ok`, 'error'].includes(event.body.type)) operation.unmatchedReply ??= event
}

function indexRequestDelivery(
  { message, src, dest }: EventOf<'deliver'>,
  index: TraceIndex,
  { requests }: PendingRequests,
): void {
  const sent = index.sent[message]
  const id = sent?.event.body.msg_id
  if (sent === undefined || id === undefined) return
  const key = `${src} ${dest} ${id}`
  requests.set(key, { sent, arrivals: (requests.get(key)?.arrivals ?? 0) + 1 })
}

function indexClientReply(event: EventOf<'deliver'>, index: TraceIndex, pending: PendingRequests): void {
  const body = index.sent[event.message]?.event.body
  if (typeof body?.in_reply_to !== 'number') return
  const operation = pending.operations.get(`${event.dest} ${body.in_reply_to}`)
  // Accept only the first reply from the target node, and only before the timeout.
  if (operation === undefined || operation.node !== event.src || operation.reply !== undefined) return
  if (operation.timedOutAt === undefined) operation.reply = { at: event.at, body }
}

/** Leaves out a poll that isn't in the contract, such as 3.2's `check_acks`, because it needs no handler. */
export function listDocumentedRequests({ operations }: TraceIndex, { contract }: Plan): Operation[] {
  return operations.filter(({ client, request }) => client !== harnessClientId || request.type in contract)
}

/** Whether the client received the request's `_ok` reply before it timed out. */
export function isAcknowledged({ request, reply }: Operation): boolean {
  return reply?.body.type === `${request.type}_ok`
}

/** Message budgets count any node-to-node message that isn't a reply as a forward. */
export function isForward(sent: SentMessage): boolean {
  return !sent.isReply
}

/** Whether a node's reply arrived after its request had timed out, so that the program never saw it. */
export function isLateReply({ drops }: SentMessage): boolean {
  return drops.some(({ reason }) => reason === 'timed-out')
}

export function isToOtherNode({ event: { src, dest } }: SentMessage): boolean {
  return src !== dest
}

/** Searches the payload recursively for an exact match. Substrings and field names don't count. */
export function containsValue(body: Json | Body | undefined, value: Value): boolean {
  return searchValue(readPayload(body), value)
}

function searchValue(body: Json | Body | undefined, value: Value): boolean {
  if (body === value) return true
  if (typeof body !== 'object' || body === null) return false
  if (Array.isArray(body))
    return body.some((item) => item === value || (typeof item === 'object' && searchValue(item, value)))
  for (const field in body) {
    if (!isHeader(field) && searchValue(body[field] ?? null, value)) return true
  }
  return false
}
