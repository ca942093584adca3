import { groupBy } from '../../common/collections.ts'
import { type Body, isClient, type Value } from '../../simulator/protocol/message.ts'
import type { DropReason, EventOf, TraceEvent, TraceEventKind } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import {
  indexTrace,
  isAcknowledged,
  isForward,
  type Operation,
  type SentMessage,
  type TraceIndex,
} from '../../simulator/trace/trace-index.ts'
import { findPartitionIntervals, findPartitionOnLink, type PartitionInterval } from './partitions.ts'
import { ReplicaHistory } from './replica-history.ts'

/** A client request that arrived at `at`, and got its `_ok` reply in time. */
export type Exchange = {
  operation: Operation
  node: string
  at: number
  request: Body
  reply: Body
  arrival: EventOf<'deliver'>
  replyEvent: EventOf<'send'>
}

/** A message must match every field that is given. `carrying` is an exact match at any depth of the body. */
export type MessageFilter = {
  from?: string
  to?: string
  type?: string
  carrying?: Value
  droppedBy?: DropReason
  /** Sent at this time or later. A rate over the run's length needs 0, which leaves out startup. */
  since?: number
  /** Sent before this time. Use it for a rate, which mustn't count a periodic round at both ends of its interval. */
  before?: number
  /** Sent at this time or earlier. Use it for a deadline. */
  until?: number
}

/** What a node was handling when it sent a message or changed its state. Node startup counts as a timer. */
export type Trigger =
  | { kind: 'timer'; from?: never; body?: never; message?: never; arrival?: never }
  | { kind: 'client' | 'node'; from: string; body: Body; message: SentMessage; arrival: EventOf<'deliver'> }

/**
 * A trace, with the queries that checks, mistake detectors and debriefs need. Arrays are in time order.
 * A correct program may send its whole state in 600,000 messages, so don't allocate for each value of each message.
 * Use `messages({ carrying })`, `replicas.isCarriedBy` and `getContentKey` instead.
 */
export class Run {
  readonly trace: Trace
  readonly index: TraceIndex
  #partitions: PartitionInterval[] | undefined
  #replicas: ReplicaHistory | undefined
  /** Checks often repeat a query for each node or value, which mustn't scan the whole trace every time. */
  #messagesBySender: Map<string, SentMessage[]> | undefined
  readonly #eventsByKinds = new Map<string, TraceEvent[]>()

  constructor(trace: Trace, index = indexTrace(trace)) {
    this.trace = trace
    this.index = index
  }

  get plan(): Plan {
    return this.trace.plan
  }

  get nodes(): string[] {
    return this.plan.nodes
  }

  /** The nodes that are up at the end. */
  get liveNodes(): string[] {
    return [...this.index.liveNodes]
  }

  /** In simulated ms. A run that finishes early because it has no events left counts as lasting until its planned end. */
  get endsAt(): number {
    return this.trace.end.kind === 'finished' ? this.plan.until : this.trace.end.at
  }

  events<Kind extends TraceEventKind>(...kinds: [Kind, ...Kind[]]): EventOf<Kind>[] {
    const key = kinds.join()
    const events =
      this.#eventsByKinds.get(key) ?? this.trace.events.filter(({ kind }) => kinds.includes(kind as Kind))
    this.#eventsByKinds.set(key, events)
    return events.slice() as EventOf<Kind>[]
  }

  /** The client requests of these types, or of all types, whatever their outcome. */
  requests(...types: string[]): Operation[] {
    return this.index.operations.filter(({ request }) => types.length === 0 || types.includes(request.type))
  }

  /** Like `requests`, but only those that succeeded. The protocol check reports the others. */
  exchanges(...types: string[]): Exchange[] {
    return this.requests(...types).flatMap((operation) => {
      const { node, request, reply, sent } = operation
      const arrival = sent.deliveries[0]
      const replyEvent = sent.reply?.event
      if (!isAcknowledged(operation) || !arrival || !reply || !replyEvent) return []
      return { operation, node, at: arrival.at, request, reply: reply.body, arrival, replyEvent }
    })
  }

  /** Node-to-node messages, including replies and those that were dropped. */
  messages(filter: MessageFilter = {}): SentMessage[] {
    const { from, to, type, carrying, droppedBy } = filter
    const { since = -Infinity, before = Infinity, until = Infinity } = filter
    const sent = from === undefined ? this.index.serverMessages : this.#listSentBy(from)
    return sent.filter(({ event: { at, dest, body }, drops }) => {
      if (to !== undefined && dest !== to) return false
      if (type !== undefined && body.type !== type) return false
      if (droppedBy !== undefined && !drops.some(({ reason }) => reason === droppedBy)) return false
      if (at < since || at >= before || at > until) return false
      return carrying === undefined || this.replicas.isCarriedBy(body, carrying)
    })
  }

  #listSentBy(node: string): SentMessage[] {
    this.#messagesBySender ??= groupBy(this.index.serverMessages, ({ event }) => event.src)
    return this.#messagesBySender.get(node) ?? []
  }

  /** Like `messages`, but without replies. */
  forwards(filter?: MessageFilter): SentMessage[] {
    return this.messages(filter).filter(isForward)
  }

  messageOf({ message }: EventOf<'deliver' | 'drop'>): SentMessage {
    return this.index.sent[message] as SentMessage
  }

  /** The message that an event sent, delivered or dropped. */
  messageAt(eventId = -1): SentMessage | undefined {
    const event = this.trace.events[eventId]
    return event && 'message' in event ? this.index.sent[event.message] : undefined
  }

  triggerOf(effect: TraceEvent | SentMessage): Trigger {
    const { cause = -1 } = 'event' in effect ? effect.event : effect
    const arrival = this.trace.events[cause]
    const message = arrival?.kind === 'deliver' && this.index.sent[arrival.message]
    if (!message) return { kind: 'timer' }
    const from = arrival.src
    return { kind: isClient(from) ? 'client' : 'node', from, body: message.event.body, message, arrival }
  }

  get partitions(): readonly PartitionInterval[] {
    this.#partitions ??= findPartitionIntervals(this.trace.events)
    return this.#partitions
  }

  /** The partition that is active at this time and, if `link` is given, blocks that direction. */
  partitionAt(at: number, link?: { src: string; dest: string }): PartitionInterval | undefined {
    if (link) return findPartitionOnLink(this.partitions, link.src, link.dest, at)
    return this.partitions.find(({ from, to }) => from <= at && at < to)
  }

  /** When the last partition healed. Undefined if there were none, or if one never healed. */
  get healedAt(): number | undefined {
    const last = Math.max(...this.partitions.map(({ to }) => to))
    return Number.isFinite(last) ? last : undefined
  }

  /** What each node's reads would have returned at every moment. */
  get replicas(): ReplicaHistory {
    this.#replicas ??= new ReplicaHistory(this.index)
    return this.#replicas
  }
}
