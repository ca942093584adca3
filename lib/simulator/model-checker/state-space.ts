import { type Micros, toMicros } from '../cluster/event-queue.ts'
import type { Body } from '../protocol/message.ts'
import type { Plan } from '../trace/plan.ts'
import {
  type ClusterState,
  canDeliverDelayed,
  cloneState,
  type Envelope,
  floorToMs,
  type PendingTimer,
} from './cluster-state.ts'
import type { HistoryCache } from './history-cache.ts'
import type { NetworkModel } from './schedule.ts'
import { runUntilSettled } from './settle.ts'
import { Transitions } from './transitions.ts'

/** What is searched: every schedule of a cluster of this size. */
export type SearchConfig = {
  /** Nodes, topology, and how to see what a node knows. What happens in the run is for the search to choose. */
  plan: Plan
  network: NetworkModel
  /** What clients ask, each at any node and at any time. */
  requests: Body[]
  /** Whether they're made in the order of the list. */
  inOrder?: boolean
  /** Whether schedules that differ only in how many messages cross each link are judged separately. */
  countsMessages?: boolean
  /** How many things may go wrong. */
  maxFaults: number
  /** Faults hit only the first so many messages on a link. Once a link has carried more, no cut or request is placed. */
  maxMessagesPerLink: number
  /** So long after the last choice all is to be well. */
  settleMs: number
  /** A later answer is told from one in time. */
  replyWithinMs: number
}

/** After so many ticks in a row that changed nothing it makes no difference whether something comes now or later. */
const idleTicks = 2

/** Less than a moment, and enough for all requests, one after the other. */
const justBefore: Micros = 800

/** What there is to choose at each moment of a cluster. `at` says, by request, which node gets it. */
export class StateSpace {
  readonly #setting: SearchConfig
  readonly #moves: Transitions
  readonly #at: readonly number[]

  constructor(setting: SearchConfig, histories: HistoryCache, at: readonly number[]) {
    this.#setting = setting
    this.#moves = new Transitions(setting.plan.nodes, histories, setting.network, setting.replyWithinMs)
    this.#at = at
  }

  get transitionCount(): number {
    return this.#moves.count
  }

  createInitialState(): ClusterState {
    const { maxFaults, requests, plan } = this.#setting
    const topology = plan.topology && { type: 'topology', topology: plan.topology }
    return this.#moves.createInitialState(maxFaults, requests.length, topology)
  }

  /** Whether there is nothing left to choose. */
  isTerminal({
    faultsLeft,
    delayed,
    requestTimes,
    sentPerLink,
    pending,
    histories,
    now,
  }: ClusterState): boolean {
    const { maxMessagesPerLink, settleMs, network } = this.#setting
    if (histories.some(({ effects }) => effects.hasFailed)) return true
    // Past the bound, only the fates of earlier messages are still open.
    if (sentPerLink.some((count) => count > maxMessagesPerLink))
      return (
        delayed.length === 0 &&
        (faultsLeft === 0 ||
          !pending.some((one) => one.kind === 'message' && one.linkSeq <= maxMessagesPerLink))
      )
    const isAsked = requestTimes.every((at) => at !== undefined)
    const hasRaces = network.lateMs === undefined && histories.length > 2
    if (isAsked && delayed.length === 0 && ((faultsLeft === 0 && !hasRaces) || pending.length === 0))
      return true
    return floorToMs(now) > floorToMs(Math.max(0, ...requestTimes.map((at) => at ?? 0))) + settleMs
  }

  /** What the cluster may be after the next thing that happens. */
  *successors(cluster: ClusterState): Generator<ClusterState> {
    const moves = this.#moves
    const next = moves.peekNext(cluster)
    const isQuiet = isLater(next, cluster.now)
    /** What happens to two nodes at one moment is the same in either order, so only one of them is tried. */
    const isTurnOf = (node: number) => isQuiet || (next?.kind === 'message' && next.to === node)
    const overdue = isQuiet ? cluster.delayed.find(({ deadline }) => isLater(next, deadline)) : undefined
    const isOpen = cluster.sentPerLink.every((count) => count <= this.#setting.maxMessagesPerLink)
    if (isOpen && cluster.idleTicks <= idleTicks * cluster.histories.length)
      yield* this.#asks(cluster, next, isTurnOf)
    if (overdue !== undefined) yield moves.deliverDelayed(cluster, overdue)
    else if (next !== undefined) yield* this.#fatesOf(next, cluster)
    for (const [place, letter] of cluster.delayed.entries()) {
      const isFirst = cluster.delayed.findIndex(({ id }) => id === letter.id) === place
      if (letter !== overdue && isFirst && canDeliverDelayed(letter, cluster) && isTurnOf(letter.to))
        yield moves.deliverDelayed(cluster, letter)
    }
    if (
      isOpen &&
      isQuiet &&
      cluster.faultsLeft > 0 &&
      cluster.partition === undefined &&
      cluster.idleTicks === 0
    )
      for (const which of moves.partitions.keys()) yield moves.startPartition(worse(cluster), which)
  }

  /**
   * Nothing goes wrong any more, clients ask at once what they have not asked yet, and time goes on until all is well or
   * should be.
   */
  runToCompletion(cluster: ClusterState): { last: ClusterState; faultFreeAt: Micros } {
    let calm = cluster
    for (
      let next = this.#moves.peekNext(calm);
      next !== undefined && !isLater(next, cluster.now);
      next = this.#moves.peekNext(calm)
    )
      calm = this.#moves.advance(calm, next)
    for (const [request, body] of this.#setting.requests.entries())
      if (calm.requestTimes[request] === undefined) calm = this.#ask(calm, request, body, calm.now + 1)
    while (calm.delayed[0] !== undefined) calm = this.#moves.deliverDelayed(calm, calm.delayed[0])
    const calmAt = Math.max(calm.now, calm.partition?.until ?? 0)
    return {
      last: runUntilSettled(calm, this.#moves, calmAt + toMicros(this.#setting.settleMs)),
      faultFreeAt: calmAt,
    }
  }

  *#fatesOf(next: Envelope | PendingTimer, cluster: ClusterState): Generator<ClusterState> {
    const moves = this.#moves
    yield moves.advance(cluster, next)
    if (next.kind !== 'message') return
    const { loses, doubles, lateMs } = this.#setting.network
    // Where messages can be late, that fault covers these orders.
    if (lateMs === undefined) for (const rival of rivalsOf(next, cluster)) yield moves.advance(cluster, rival)
    if (cluster.faultsLeft === 0 || next.linkSeq > this.#setting.maxMessagesPerLink) return
    if (loses) yield moves.drop(worse(cluster), next)
    if (lateMs !== undefined) yield moves.delay(worse(cluster), next)
    if (doubles) yield moves.advance(worse(cluster), next, { doubled: true })
  }

  /** A client asks at once, or just before the next thing, so that what is sent then is on its way meanwhile. */
  *#asks(
    cluster: ClusterState,
    next: Envelope | PendingTimer | undefined,
    isTurnOf: (node: number) => boolean,
  ): Generator<ClusterState> {
    const { latencyMs } = this.#setting.network
    const isFar = next !== undefined && floorToMs(next.at) - floorToMs(cluster.now) > latencyMs
    for (const [request, body] of this.#setting.requests.entries()) {
      if (cluster.requestTimes[request] !== undefined) continue
      if (isTurnOf(this.#at[request] as number)) yield this.#ask(cluster, request, body, cluster.now + 1)
      if (isFar) yield this.#ask(cluster, request, body, next.at - justBefore)
      if (this.#setting.inOrder) return
    }
  }

  #ask(cluster: ClusterState, request: number, body: Body, at: Micros): ClusterState {
    return this.#moves.sendRequest(cluster, request, this.#at[request] as number, body, at)
  }
}

/** From each other sender, the first message that reaches the same node at the same moment, before any timer. */
function rivalsOf(first: Envelope, { pending, now }: ClusterState): Envelope[] {
  const timerAt = pending.find(({ kind }) => kind === 'timer')?.at ?? Number.POSITIVE_INFINITY
  const letters = [first]
  for (const one of pending) {
    if (isLater(one, first.at) || Math.max(one.at, now + 1) >= timerAt) break
    if (one.kind !== 'message' || one.to !== first.to) continue
    if (letters.every(({ message }) => message.src !== one.message.src)) letters.push(one)
  }
  return letters.slice(1)
}

function isLater(next: { at: Micros } | undefined, time: Micros): boolean {
  return next === undefined || floorToMs(next.at) > floorToMs(time)
}

function worse(cluster: ClusterState): ClusterState {
  const next = cloneState(cluster)
  next.faultsLeft--
  return next
}
