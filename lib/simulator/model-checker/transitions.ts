import { type Micros, toMicros } from '../cluster/event-queue.ts'
import { type Body, harnessClientId, initMsgId, isClient, type Message } from '../protocol/message.ts'
import type { PartitionLinks } from '../trace/event.ts'
import type { ActorInput } from './actor.ts'
import { type ClusterState, cloneState, type Envelope, type PendingTimer } from './cluster-state.ts'
import type { HistoryCache, NodeHistory } from './history-cache.ts'
import type { NetworkModel } from './schedule.ts'

/**
 * The model's state transitions. Each returns a new state and mirrors the simulator: timers fire exactly on
 * time, and messages take the default latency, plus a few microseconds if needed to break a tie.
 */
export class Transitions {
  readonly partitions: PartitionLinks[]
  /** The total number of inputs that nodes have handled. */
  count = 0
  readonly #nodes: readonly string[]
  readonly #histories: HistoryCache
  readonly #latency: Micros
  readonly #maxDelay: Micros
  readonly #partitionDuration: Micros
  readonly #replyWithin: Micros

  constructor(
    nodes: readonly string[],
    histories: HistoryCache,
    network: NetworkModel,
    replyWithinMs: number,
  ) {
    this.#nodes = nodes
    this.#histories = histories
    this.#latency = toMicros(network.latencyMs)
    this.#maxDelay = toMicros(network.maxExtraDelayMs ?? 0)
    this.#partitionDuration = toMicros(network.partition?.durationMs ?? 0)
    this.#replyWithin = toMicros(replyWithinMs)
    this.partitions = enumeratePartitions(nodes, network)
  }

  /** Starts every node and sends it the topology, if there is one. */
  createInitialState(faults: number, requests: number, topology: Body | undefined): ClusterState {
    const histories = this.#nodes.map((_, node) => this.#histories.getRoot(node))
    const state: ClusterState = {
      now: 0,
      histories,
      pending: [],
      delayed: [],
      requestTimes: Array.from({ length: requests }, () => undefined),
      repliedMask: 0,
      slowReplyMask: 0,
      partitionDrops: 0,
      partition: undefined,
      faultsLeft: faults,
      sentPerLink: this.#nodes.flatMap(() => this.#nodes.map(() => 0)),
      idleTicks: 0,
      lastChoice: undefined,
    }
    for (const history of histories) this.#applyEffects(state, history, 0)
    for (const [node, dest] of topology === undefined ? [] : this.#nodes.entries()) {
      const message = {
        src: harnessClientId,
        dest,
        body: { ...topology, msg_id: initMsgId + node + 1 } as Body,
      }
      this.#applyInput(state, node, 0, { kind: 'message', message }, 0)
    }
    // If possible, send the first request at 1 ms, which is easier to read than 0.001 ms.
    const [first] = state.pending
    if (first === undefined || first.at > 2 * firstRequestAt) state.now = firstRequestAt - 1
    return cloneState(state)
  }

  sendRequest(state: ClusterState, request: number, node: number, body: Body, at: Micros): ClusterState {
    const next = cloneState(state)
    next.requestTimes = state.requestTimes.with(request, at)
    next.lastChoice = { kind: 'request', request, at, previous: state.lastChoice }
    const dest = this.#nodes[node] as string
    const message = { src: `c${request + 1}`, dest, body: { ...body, msg_id: 1 } }
    this.#applyInput(next, node, -1 - request, { kind: 'message', message }, at)
    return next
  }

  /** Returns the next event if no fault occurs. Timers can't be postponed, so they win ties with messages. */
  peekNext({ pending, now }: ClusterState): Envelope | PendingTimer | undefined {
    const [first] = pending
    if (first === undefined || first.kind === 'timer') return first
    const arrival = getArrivalTime(first, now)
    return pending.find((event) => event.kind === 'timer' && event.at <= arrival) ?? first
  }

  /** Fires a timer or delivers a message. With `duplicate`, a copy of the message is kept for later delivery. */
  advance(state: ClusterState, event: Envelope | PendingTimer, { duplicate = false } = {}): ClusterState {
    const next = cloneState(state)
    next.pending = without(state.pending, event)
    if (event.kind === 'timer') {
      const { at, to, timer } = event
      this.#applyInput(next, to, timer, event, at)
      return next
    }
    const at = getArrivalTime(event, state.now)
    this.#deliver(next, event, at)
    if (duplicate) next.delayed = [...state.delayed, markDelayed(event, next)]
    return next
  }

  drop(state: ClusterState, envelope: Envelope): ClusterState {
    const next = cloneState(state)
    next.pending = without(state.pending, envelope)
    next.lastChoice = { kind: 'drop', envelope, previous: state.lastChoice }
    return next
  }

  delay(state: ClusterState, envelope: Envelope): ClusterState {
    const next = cloneState(state)
    next.now = getArrivalTime(envelope, state.now)
    next.pending = without(state.pending, envelope)
    next.delayed = [...state.delayed, markDelayed(envelope, next)]
    return next
  }

  deliverDelayed(state: ClusterState, envelope: Envelope): ClusterState {
    const next = cloneState(state)
    next.delayed = without(state.delayed, envelope)
    this.#deliver(next, envelope, state.now + 1)
    return next
  }

  startPartition(state: ClusterState, index: number): ClusterState {
    const next = cloneState(state)
    const from = state.now + 1
    const to = from + this.#partitionDuration
    next.now = from
    next.partition = { index, until: to }
    next.lastChoice = {
      kind: 'partition',
      from,
      to,
      links: this.partitions[index] as PartitionLinks,
      previous: state.lastChoice,
    }
    return next
  }

  // The methods below mutate `next`, the state under construction.

  #deliver(next: ClusterState, envelope: Envelope, at: Micros): void {
    const { message, to, id } = envelope
    next.lastChoice = { kind: 'deliver', envelope, at, previous: next.lastChoice }
    if (this.#isPartitioned(next, message, at)) next.now = at
    else this.#applyInput(next, to, id, envelope, at)
  }

  #applyInput(next: ClusterState, node: number, key: number, input: ActorInput, at: Micros): void {
    this.count++
    const history = this.#histories.extend(next.histories[node] as NodeHistory, key, input, at)
    next.histories = next.histories.with(node, history)
    this.#applyEffects(next, history, at)
  }

  #applyEffects(next: ClusterState, { node, input, effects, sentIds }: NodeHistory, at: Micros): void {
    const { sent, timersSet, timersCleared, observations } = effects
    const isIdle = input.kind === 'timer' && sent.length === 0 && observations.length === 0
    next.idleTicks = isIdle ? next.idleTicks + 1 : 0
    next.now = at
    if (next.partition !== undefined && next.partition.until <= at) next.partition = undefined
    if (timersCleared.length > 0)
      next.pending = next.pending.filter(
        (event) => event.kind !== 'timer' || event.to !== node || !timersCleared.includes(event.timer),
      )
    if (sent.length + timersSet.length === 0) return
    const pending = [...next.pending]
    for (const [index, message] of sent.entries())
      this.#send(next, pending, node, message, sentIds[index] as number)
    for (const { timer, delay } of timersSet)
      insertByTime(pending, { kind: 'timer', at: at + delay, to: node, timer })
    next.pending = pending
  }

  #send(
    next: ClusterState,
    pending: (Envelope | PendingTimer)[],
    from: number,
    message: Message,
    id: number,
  ): void {
    const { now: sentAt } = next
    if (isClient(message.dest)) {
      const request = Number(message.dest.slice(1)) - 1
      const requestedAt = next.requestTimes[request]
      if (requestedAt === undefined || (next.repliedMask & (1 << request)) !== 0) return
      next.repliedMask |= 1 << request
      if (sentAt > requestedAt + this.#replyWithin) next.slowReplyMask |= 1 << request
      return
    }
    const to = this.#nodes.indexOf(message.dest)
    if (to < 0) return
    const link = from * this.#nodes.length + to
    const linkSeq = (next.sentPerLink[link] as number) + 1
    next.sentPerLink = next.sentPerLink.with(link, linkSeq)
    if (this.#isPartitioned(next, message, sentAt)) {
      next.partitionDrops++
      return
    }
    const at = sentAt + this.#latency
    insertByTime(pending, {
      kind: 'message',
      at,
      deadline: at + this.#maxDelay,
      to,
      id,
      message,
      sentAt,
      linkSeq,
      delayedAtHistoryId: undefined,
    })
  }

  #isPartitioned({ partition }: ClusterState, { src, dest }: Message, at: Micros): boolean {
    return (
      partition !== undefined &&
      at < partition.until &&
      isLinkPartitioned(this.partitions[partition.index] as PartitionLinks, src, dest)
    )
  }
}

const firstRequestAt: Micros = 1000

/** Gives each message a unique arrival time, so that the simulator replays them in the same order. */
function getArrivalTime({ at }: Envelope, now: Micros): Micros {
  return Math.max(at, now + 1)
}

function markDelayed(envelope: Envelope, { now, histories }: ClusterState): Envelope {
  const { kind, deadline, to, id, message, sentAt, linkSeq } = envelope
  return { kind, at: now, deadline, to, id, message, sentAt, linkSeq, delayedAtHistoryId: histories[to]?.id }
}

function without<Item>(list: readonly Item[], item: Item): Item[] {
  const rest: Item[] = []
  for (const other of list) if (other !== item) rest.push(other)
  return rest
}

/** Inserts the event after any others that have the same time. */
function insertByTime(pending: (Envelope | PendingTimer)[], event: Envelope | PendingTimer): void {
  let index = pending.push(event) - 1
  for (; index > 0 && (pending[index - 1] as Envelope | PendingTimer).at > event.at; index--)
    pending[index] = pending[index - 1] as Envelope | PendingTimer
  pending[index] = event
}

/** Lists every partition that isolates a single node, skipping the duplicates in a two-node cluster. */
function enumeratePartitions(nodes: readonly string[], { partition }: NetworkModel): PartitionLinks[] {
  if (partition === undefined || nodes.length < 2) return []
  return nodes.flatMap((isolated, index): PartitionLinks[] => {
    const others = nodes.filter((node) => node !== isolated)
    const outbound = { from: [isolated], to: others }
    const inbound = { from: others, to: [isolated] }
    const isNew = nodes.length > 2 || index === 0
    return [
      ...(isNew ? [[outbound, inbound]] : []),
      ...(partition.oneWay ? [[outbound], ...(nodes.length > 2 ? [[inbound]] : [])] : []),
    ]
  })
}

function isLinkPartitioned(links: PartitionLinks, from: string, to: string): boolean {
  return from !== to && links.some((link) => link.from.includes(from) && link.to.includes(to))
}
