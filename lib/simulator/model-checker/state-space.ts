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

export type SearchConfig = {
  /** Supplies the nodes, topology and observer. The search chooses operations and faults. */
  plan: Plan
  network: NetworkModel
  /** Client requests. Each may be sent to any node at any time. */
  requests: Body[]
  /** Whether requests must be sent in array order. */
  inOrder?: boolean
  /** Whether schedules that differ only in how many messages cross each link are checked separately. */
  countsMessages?: boolean
  maxFaults: number
  /**
   * Faults affect only this many messages per link. Beyond it, the search stops placing partitions and requests.
   */
  maxMessagesPerLink: number
  /** The time allowed for convergence after the last choice. */
  settleMs: number
  /** Replies that take longer count as slow. */
  replyWithinMs: number
}

/** After this many idle ticks, sending a request even later is assumed to make no difference. */
const maxIdleTicksPerNode = 2

/** Under a millisecond, but long enough to fit every request before the next event. */
const requestLeadTime: Micros = 800

/**
 * Generates the successors of each state. `requestNodes` holds the index of the node that receives each
 * request.
 */
export class StateSpace {
  readonly #config: SearchConfig
  readonly #transitions: Transitions
  readonly #requestNodes: readonly number[]

  constructor(config: SearchConfig, histories: HistoryCache, requestNodes: readonly number[]) {
    this.#config = config
    this.#transitions = new Transitions(config.plan.nodes, histories, config.network, config.replyWithinMs)
    this.#requestNodes = requestNodes
  }

  get transitionCount(): number {
    return this.#transitions.count
  }

  createInitialState(): ClusterState {
    const { maxFaults, requests, plan } = this.#config
    const topology = plan.topology && { type: 'topology', topology: plan.topology }
    return this.#transitions.createInitialState(maxFaults, requests.length, topology)
  }

  /** True if no choices remain. */
  isTerminal(state: ClusterState): boolean {
    const { faultsLeft, delayed, requestTimes, sentPerLink, pending, histories, now } = state
    const { maxMessagesPerLink, settleMs, network } = this.#config
    if (histories.some(({ effects }) => effects.hasFailed)) return true
    // Past the bound, the only remaining choices concern messages that were sent within it.
    if (sentPerLink.some((count) => count > maxMessagesPerLink))
      return (
        delayed.length === 0 &&
        (faultsLeft === 0 ||
          !pending.some((event) => event.kind === 'message' && event.linkSeq <= maxMessagesPerLink))
      )
    const allRequestsSent = requestTimes.every((at) => at !== undefined)
    const hasRaces = network.maxExtraDelayMs === undefined && histories.length > 2
    const canAlterPending = pending.length > 0 && (faultsLeft !== 0 || hasRaces)
    if (allRequestsSent && delayed.length === 0 && !canAlterPending) return true
    return floorToMs(now) > floorToMs(Math.max(0, ...requestTimes.map((at) => at ?? 0))) + settleMs
  }

  *successors(state: ClusterState): Generator<ClusterState> {
    const transitions = this.#transitions
    const next = transitions.peekNext(state)
    const isIdle = isLater(next, state.now)
    // Partial-order reduction: simultaneous events on different nodes commute, so only one order is tried.
    const canRunNext = (node: number) => isIdle || (next?.kind === 'message' && next.to === node)
    const overdue = isIdle ? state.delayed.find(({ deadline }) => isLater(next, deadline)) : undefined
    const isWithinBound = state.sentPerLink.every((count) => count <= this.#config.maxMessagesPerLink)
    if (isWithinBound && state.idleTicks <= maxIdleTicksPerNode * state.histories.length)
      yield* this.#requestSuccessors(state, next, canRunNext)
    if (overdue !== undefined) yield transitions.deliverDelayed(state, overdue)
    else if (next !== undefined) yield* this.#eventSuccessors(next, state)
    for (const [index, envelope] of state.delayed.entries()) {
      const isFirst = state.delayed.findIndex(({ id }) => id === envelope.id) === index
      if (envelope !== overdue && isFirst && canDeliverDelayed(envelope, state) && canRunNext(envelope.to))
        yield transitions.deliverDelayed(state, envelope)
    }
    if (
      isWithinBound &&
      isIdle &&
      state.faultsLeft > 0 &&
      state.partition === undefined &&
      state.idleTicks === 0
    )
      for (const index of transitions.partitions.keys())
        yield transitions.startPartition(spendFault(state), index)
  }

  /** Sends the remaining requests, delivers delayed messages, and lets the cluster settle without new faults. */
  runToCompletion(state: ClusterState): { last: ClusterState; faultFreeAt: Micros } {
    let current = state
    for (
      let next = this.#transitions.peekNext(current);
      next !== undefined && !isLater(next, state.now);
      next = this.#transitions.peekNext(current)
    )
      current = this.#transitions.advance(current, next)
    for (const [request, body] of this.#config.requests.entries())
      if (current.requestTimes[request] === undefined)
        current = this.#sendRequest(current, request, body, current.now + 1)
    while (current.delayed[0] !== undefined)
      current = this.#transitions.deliverDelayed(current, current.delayed[0])
    const faultFreeAt = Math.max(current.now, current.partition?.until ?? 0)
    return {
      last: runUntilSettled(current, this.#transitions, faultFreeAt + toMicros(this.#config.settleMs)),
      faultFreeAt,
    }
  }

  *#eventSuccessors(next: Envelope | PendingTimer, state: ClusterState): Generator<ClusterState> {
    const transitions = this.#transitions
    yield transitions.advance(state, next)
    if (next.kind !== 'message') return
    const { canDrop, canDuplicate, maxExtraDelayMs } = this.#config.network
    // If messages can be delayed, that fault already covers these orderings.
    if (maxExtraDelayMs === undefined)
      for (const racing of findRacingMessages(next, state)) yield transitions.advance(state, racing)
    if (state.faultsLeft === 0 || next.linkSeq > this.#config.maxMessagesPerLink) return
    if (canDrop) yield transitions.drop(spendFault(state), next)
    if (maxExtraDelayMs !== undefined) yield transitions.delay(spendFault(state), next)
    if (canDuplicate) yield transitions.advance(spendFault(state), next, { duplicate: true })
  }

  /** Sends a request either now or just before the next event, so that the resulting messages race with it. */
  *#requestSuccessors(
    state: ClusterState,
    next: Envelope | PendingTimer | undefined,
    canRunNext: (node: number) => boolean,
  ): Generator<ClusterState> {
    const { latencyMs } = this.#config.network
    const hasLongGap = next !== undefined && floorToMs(next.at) - floorToMs(state.now) > latencyMs
    for (const [request, body] of this.#config.requests.entries()) {
      if (state.requestTimes[request] !== undefined) continue
      if (canRunNext(this.#requestNodes[request] as number))
        yield this.#sendRequest(state, request, body, state.now + 1)
      if (hasLongGap) yield this.#sendRequest(state, request, body, next.at - requestLeadTime)
      if (this.#config.inOrder) return
    }
  }

  #sendRequest(state: ClusterState, request: number, body: Body, at: Micros): ClusterState {
    return this.#transitions.sendRequest(state, request, this.#requestNodes[request] as number, body, at)
  }
}

/**
 * Finds each other sender's first message that reaches the same node in the same millisecond, before any
 * timer.
 */
function findRacingMessages(first: Envelope, { pending, now }: ClusterState): Envelope[] {
  const timerAt = pending.find(({ kind }) => kind === 'timer')?.at ?? Number.POSITIVE_INFINITY
  const envelopes = [first]
  for (const event of pending) {
    if (isLater(event, first.at) || Math.max(event.at, now + 1) >= timerAt) break
    if (event.kind !== 'message' || event.to !== first.to) continue
    if (envelopes.every(({ message }) => message.src !== event.message.src)) envelopes.push(event)
  }
  return envelopes.slice(1)
}

function isLater(next: { at: Micros } | undefined, time: Micros): boolean {
  return next === undefined || floorToMs(next.at) > floorToMs(time)
}

function spendFault(state: ClusterState): ClusterState {
  const next = cloneState(state)
  next.faultsLeft--
  return next
}
