import type { Micros } from '../cluster/event-queue.ts'
import type { NodeProgram } from '../cluster/program.ts'
import { harnessClientId, isClient } from '../protocol/message.ts'
import type { Plan } from '../trace/plan.ts'
import { Actor, type ActorEffects, type ActorInput } from './actor.ts'

/**
 * The sequence of inputs that one node has handled, as a path in a trie. Nodes are deterministic, so a history
 * fully identifies a node's state.
 */
export type NodeHistory = {
  id: number
  node: number
  parent: NodeHistory | undefined
  input: ActorInput
  at: Micros
  effects: ActorEffects
  /** The interned IDs of `effects.sent`. */
  sentIds: number[]
  /** Equal for histories with the same sequence of observations and client replies. */
  observationId: number
  /** Distinguishes `input` from sibling inputs of the same kind. */
  key: number
  /** If true, the cached call is valid only for the same millisecond. */
  didReadClock: boolean
  /** Children form a linked list through `sibling`, because most histories have only one. */
  child: NodeHistory | undefined
  sibling: NodeHistory | undefined
}

/** A running actor and the history that it has reached. */
type LiveActor = { history: NodeHistory; actor: Actor }

const clockResolution: Micros = 1000

/** About 100 MB. At this size the cache is cleared, and histories are recomputed on demand. */
const maxCachedHistories = 100_000

/** `onEnd` is called when an actor is discarded. `startCost` is the cost of creating one, in program calls. */
export type IncarnationOptions = { onEnd(node: string): void; startCost: number }

/**
 * Memoizes calls into a node. A running program can't be cloned, so branching from an earlier state starts a new
 * actor and replays the inputs up to that point.
 */
export class HistoryCache {
  readonly #plan: Plan
  readonly #program: NodeProgram
  readonly #live: (LiveActor | undefined)[] = []
  readonly #internedIds = new Map<string, number>()
  readonly #options: IncarnationOptions
  readonly #roots = new Map<number, NodeHistory>()
  #cached: NodeHistory[] = []
  /** The number of histories computed. */
  count = 0
  /** The number of program calls, including replays and startup costs. */
  calls = 0

  constructor(plan: Plan, program: NodeProgram, options: IncarnationOptions = { onEnd() {}, startCost: 0 }) {
    this.#plan = plan
    this.#program = program
    this.#options = options
  }

  getRoot(node: number): NodeHistory {
    const root =
      this.#roots.get(node) ?? this.#run(this.#createActor(node), node, undefined, 0, { kind: 'start' }, 0)
    this.#roots.set(node, root)
    return root
  }

  /** Returns the history that results from handling `input`, running the program only on a cache miss. */
  extend(history: NodeHistory, key: number, input: ActorInput, now: Micros): NodeHistory {
    for (let cached = history.child; cached !== undefined; cached = cached.sibling) {
      if (cached.key !== key || cached.input.kind !== input.kind) continue
      if (
        !cached.didReadClock ||
        Math.floor(cached.at / clockResolution) === Math.floor(now / clockResolution)
      )
        return cached
    }
    if (this.#cached.length >= maxCachedHistories) this.#evictAll()
    const next = this.#run(this.#restoreActor(history), history.node, history, key, input, now)
    history.child = next
    this.#cached.push(next)
    return next
  }

  #evictAll(): void {
    for (const history of this.#cached) {
      history.sibling = undefined
      if (history.parent !== undefined) history.parent.child = undefined
    }
    this.#cached = []
  }

  #internObservations(parent: NodeHistory | undefined, observations: string[]): number {
    return this.#intern(`${parent?.observationId ?? 0} ${observations.join('\n')}`)
  }

  /** Maps equal strings to the same ID, starting at 1. */
  #intern(text: string): number {
    const cached = this.#internedIds.get(text)
    if (cached !== undefined) return cached
    this.#internedIds.set(text, this.#internedIds.size + 1)
    return this.#internedIds.size
  }

  #restoreActor(history: NodeHistory): Actor {
    const live = this.#live[history.node]
    if (live?.history === history) return live.actor
    const past: NodeHistory[] = []
    let ancestor = history.parent
    for (; ancestor !== undefined && ancestor !== live?.history; ancestor = ancestor.parent)
      past.push(ancestor)
    // Reuse the running actor if it is at an ancestor of this history.
    const actor = ancestor !== undefined && live !== undefined ? live.actor : this.#createActor(history.node)
    for (const { input, at } of past.reverse()) actor.replay(input, at)
    actor.handle(history.input, history.at)
    this.calls += past.length + 1
    return actor
  }

  #createActor(node: number): Actor {
    if (this.#live[node] !== undefined) this.#options.onEnd(this.#getNodeId(node))
    this.calls += this.#options.startCost
    return new Actor(this.#getNodeId(node), this.#plan, this.#program)
  }

  #getNodeId(node: number): string {
    return this.#plan.nodes[node] as string
  }

  #run(
    actor: Actor,
    node: number,
    parent: NodeHistory | undefined,
    key: number,
    input: ActorInput,
    at: Micros,
  ): NodeHistory {
    this.calls++
    const effects = actor.handle(input, at)
    const observations = effects.observations.slice()
    const sentIds: number[] = []
    for (const { dest, body } of effects.sent) {
      const text = `${node} ${dest} ${JSON.stringify(body)}`
      if (isClient(dest) && dest !== harnessClientId) observations.push(text)
      sentIds.push(this.#intern(text))
    }
    const observationId =
      observations.length === 0
        ? (parent?.observationId ?? 0)
        : this.#internObservations(parent, observations)
    const history: NodeHistory = {
      id: this.count++,
      node,
      parent,
      input,
      at,
      effects,
      sentIds,
      observationId,
      key,
      didReadClock: actor.didReadClock,
      child: undefined,
      sibling: parent?.child,
    }
    this.#live[node] = { history, actor }
    return history
  }
}
