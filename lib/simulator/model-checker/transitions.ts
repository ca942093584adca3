import { type Micros, toMicros } from '../cluster/event-queue.ts'
import { type Body, isClient, type Message } from '../protocol/message.ts'
import type { PartitionLinks } from '../trace/event.ts'
import type { ActorInput } from './actor-step.ts'
import { type ClusterState, cloneState, type Envelope, type PendingTimer } from './cluster-state.ts'
import type { HistoryCache, NodeHistory } from './history-cache.ts'
import { enumeratePartitions, isLinkPartitioned } from './partitions.ts'
import type { NetworkModel } from './schedule.ts'

/**
 * Everything that can happen to a cluster. Each move makes a new one, and does what the simulator does: a message takes
 * the usual time and so many microseconds more as it needs for a turn of its own, and a timer keeps its time.
 */
export class Transitions {
  readonly partitions: PartitionLinks[]
  /** How many things have happened to nodes, in all clusters together. */
  count = 0
  readonly #nodes: readonly string[]
  readonly #histories: HistoryCache
  readonly #latency: Micros
  readonly #lateness: Micros
  readonly #cutFor: Micros
  readonly #answerWithin: Micros

  constructor(
    nodes: readonly string[],
    histories: HistoryCache,
    network: NetworkModel,
    answerWithinMs: number,
  ) {
    this.#nodes = nodes
    this.#histories = histories
    this.#latency = toMicros(network.latencyMs)
    this.#lateness = toMicros(network.lateMs ?? 0)
    this.#cutFor = toMicros(network.cut?.ms ?? 0)
    this.#answerWithin = toMicros(answerWithinMs)
    this.partitions = enumeratePartitions(nodes, network)
  }

  /** All nodes have started, and know their neighbours if they are to. */
  createInitialState(faults: number, requests: number, topology: Body | undefined): ClusterState {
    const histories = this.#nodes.map((_, node) => this.#histories.getRoot(node))
    const cluster: ClusterState = {
      ...{ now: 0, histories, pending: [], delayed: [] },
      requestTimes: Array.from({ length: requests }, () => undefined),
      ...{ repliedMask: 0, slowReplyMask: 0, partitionDrops: 0, partition: undefined, faultsLeft: faults },
      sentPerLink: this.#nodes.flatMap(() => this.#nodes.map(() => 0)),
      ...{ idleTicks: 0, lastChoice: undefined },
    }
    for (const history of histories) this.#took(cluster, history, 0)
    for (const [node, dest] of topology === undefined ? [] : this.#nodes.entries()) {
      const message = { src: 'c0', dest, body: { ...topology, msg_id: node + 1 } as Body }
      this.#happens(cluster, node, 0, { kind: 'message', message }, 0)
    }
    // Where there is time, the first request comes at 1 ms and not at 0.001.
    const [first] = cluster.pending
    if (first === undefined || first.at > 2 * firstAsk) cluster.now = firstAsk - 1
    return cloneState(cluster)
  }

  sendRequest(cluster: ClusterState, request: number, node: number, body: Body, at: Micros): ClusterState {
    const next = cloneState(cluster)
    next.requestTimes = cluster.requestTimes.with(request, at)
    next.lastChoice = { kind: 'asked', request, at, previous: cluster.lastChoice }
    const dest = this.#nodes[node] as string
    const message = { src: `c${request + 1}`, dest, body: { ...body, msg_id: 1 } }
    this.#happens(next, node, -1 - request, { kind: 'message', message }, at)
    return next
  }

  /** What comes next if nothing is done about it. Timers keep their time, so a message may have to let them go first. */
  peekNext({ pending, now }: ClusterState): Envelope | PendingTimer | undefined {
    const [first] = pending
    if (first === undefined || first.kind === 'timer') return first
    const arrival = arrivalOf(first, now)
    return pending.find((one) => one.kind === 'timer' && one.at <= arrival) ?? first
  }

  /** Lets it happen. Of a letter that is `doubled` a copy is still to come. */
  advance(cluster: ClusterState, what: Envelope | PendingTimer, { doubled = false } = {}): ClusterState {
    const next = cloneState(cluster)
    next.pending = without(cluster.pending, what)
    if (what.kind === 'timer') {
      const { at, to, timer } = what
      this.#happens(next, to, timer, what, at)
      return next
    }
    const at = arrivalOf(what, cluster.now)
    this.#deliver(next, what, at)
    if (doubled) next.delayed = [...cluster.delayed, heldBack(what, next)]
    return next
  }

  drop(cluster: ClusterState, letter: Envelope): ClusterState {
    const next = cloneState(cluster)
    next.pending = without(cluster.pending, letter)
    next.lastChoice = { kind: 'lost', envelope: letter, previous: cluster.lastChoice }
    return next
  }

  /** Keeps a letter back, to be delivered when it is chosen. */
  delay(cluster: ClusterState, letter: Envelope): ClusterState {
    const next = cloneState(cluster)
    next.now = arrivalOf(letter, cluster.now)
    next.pending = without(cluster.pending, letter)
    next.delayed = [...cluster.delayed, heldBack(letter, next)]
    return next
  }

  deliverDelayed(cluster: ClusterState, letter: Envelope): ClusterState {
    const next = cloneState(cluster)
    next.delayed = without(cluster.delayed, letter)
    this.#deliver(next, letter, cluster.now + 1)
    return next
  }

  /** Begins one of the possible cuts. */
  startPartition(cluster: ClusterState, which: number): ClusterState {
    const next = cloneState(cluster)
    const from = cluster.now + 1
    const to = from + this.#cutFor
    next.now = from
    next.partition = { index: which, until: to }
    next.lastChoice = {
      kind: 'cut',
      from,
      to,
      links: this.partitions[which] as PartitionLinks,
      previous: cluster.lastChoice,
    }
    return next
  }

  // These change a cluster that is being made.

  #deliver(next: ClusterState, letter: Envelope, at: Micros): void {
    const { message, to, id } = letter
    next.lastChoice = { kind: 'arrived', envelope: letter, at, previous: next.lastChoice }
    if (this.#isCut(next, message, at)) next.now = at
    else this.#happens(next, to, id, letter, at)
  }

  #happens(next: ClusterState, node: number, key: number, happening: ActorInput, at: Micros): void {
    this.count++
    const history = this.#histories.extend(next.histories[node] as NodeHistory, key, happening, at)
    next.histories = next.histories.with(node, history)
    this.#took(next, history, at)
  }

  /** Puts what a node did at last into the whole. */
  #took(next: ClusterState, { node, input, effects, sentIds: ids }: NodeHistory, at: Micros): void {
    const { sent, timersSet, timersCleared, observations } = effects
    const isIdle = input.kind === 'timer' && sent.length === 0 && observations.length === 0
    next.idleTicks = isIdle ? next.idleTicks + 1 : 0
    next.now = at
    if (next.partition !== undefined && next.partition.until <= at) next.partition = undefined
    if (timersCleared.length > 0)
      next.pending = next.pending.filter(
        (one) => one.kind !== 'timer' || one.to !== node || !timersCleared.includes(one.timer),
      )
    if (sent.length + timersSet.length === 0) return
    const due = [...next.pending]
    for (const [place, message] of sent.entries()) this.#send(next, due, node, message, ids[place] as number)
    for (const { timer, delay } of timersSet) put(due, { kind: 'timer', at: at + delay, to: node, timer })
    next.pending = due
  }

  #send(
    next: ClusterState,
    due: (Envelope | PendingTimer)[],
    from: number,
    message: Message,
    id: number,
  ): void {
    const { now: sentAt } = next
    if (isClient(message.dest)) {
      const request = Number(message.dest.slice(1)) - 1
      const askedAt = next.requestTimes[request]
      if (askedAt === undefined || (next.repliedMask & (1 << request)) !== 0) return
      next.repliedMask |= 1 << request
      if (sentAt > askedAt + this.#answerWithin) next.slowReplyMask |= 1 << request
      return
    }
    const to = this.#nodes.indexOf(message.dest)
    if (to < 0) return
    const link = from * this.#nodes.length + to
    const place = (next.sentPerLink[link] as number) + 1
    next.sentPerLink = next.sentPerLink.with(link, place)
    if (this.#isCut(next, message, sentAt)) {
      next.partitionDrops++
      return
    }
    const at = sentAt + this.#latency
    put(due, {
      kind: 'message',
      at,
      deadline: at + this.#lateness,
      to,
      id,
      message,
      sentAt,
      linkSeq: place,
      delayedAtHistoryId: undefined,
    })
  }

  #isCut({ partition }: ClusterState, { src, dest }: Message, at: Micros): boolean {
    return (
      partition !== undefined &&
      at < partition.until &&
      isLinkPartitioned(this.partitions[partition.index] as PartitionLinks, src, dest)
    )
  }
}

const firstAsk: Micros = 1000

/** No two messages arrive at one time: which comes first would be left to the simulator. */
function arrivalOf({ at }: Envelope, now: Micros): Micros {
  return Math.max(at, now + 1)
}

function heldBack(letter: Envelope, { now, histories }: ClusterState): Envelope {
  const { kind, deadline, to, id, message, sentAt, linkSeq } = letter
  return { kind, at: now, deadline, to, id, message, sentAt, linkSeq, delayedAtHistoryId: histories[to]?.id }
}

function without<Item>(list: readonly Item[], item: Item): Item[] {
  const rest: Item[] = []
  for (const one of list) if (one !== item) rest.push(one)
  return rest
}

/** Behind all that is due at the same time. */
function put(due: (Envelope | PendingTimer)[], one: Envelope | PendingTimer): void {
  let place = due.push(one) - 1
  for (; place > 0 && (due[place - 1] as Envelope | PendingTimer).at > one.at; place--)
    due[place] = due[place - 1] as Envelope | PendingTimer
  due[place] = one
}
