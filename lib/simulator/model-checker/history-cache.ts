import type { Micros } from '../cluster/event-queue.ts'
import type { NodeProgram } from '../cluster/program.ts'
import { isClient } from '../protocol/message.ts'
import type { Plan } from '../trace/plan.ts'
import { Actor } from './actor.ts'
import type { ActorEffects, ActorInput } from './actor-step.ts'

/**
 * All that has happened to one node, as the last thing and what was before it. What a node does depends on its own
 * history alone, so two clusters whose nodes have the same histories are one.
 */
export type NodeHistory = {
  id: number
  node: number
  parent: NodeHistory | undefined
  input: ActorInput
  at: Micros
  effects: ActorEffects
  /** The numbers of the messages that it sent, in order. */
  sentIds: number[]
  /** Equal where an onlooker noticed the same from the beginning on: what the node showed and told clients, in order. */
  observationId: number
  /** Tells its last happening from all others that could have come instead. */
  key: number
  /** If the program read its clock in the last step, this history holds for that millisecond only. */
  didReadClock: boolean
  /** The histories that go on from here, as a linked list: most have just one. */
  child: NodeHistory | undefined
  sibling: NodeHistory | undefined
}

/** A life that can go on from where a history ends. */
type Live = { history: NodeHistory; actor: Actor }

/** How far the clock of a program tells two times apart. */
const clockTick: Micros = 1000

/** About 100 MB. Beyond that the histories are forgotten, and run again when they're needed. */
const mostKept = 100_000

/** How lives of the program end, and the effort of starting one, counted in calls of the program. */
export type IncarnationOptions = { onEnd(node: string): void; startCost: number }

/**
 * Runs each history of a node once. A program cannot be copied as it stands, so one that is to go on from an earlier
 * point begins a new life and is told again what had happened until then.
 */
export class HistoryCache {
  readonly #plan: Plan
  readonly #program: NodeProgram
  readonly #live: (Live | undefined)[] = []
  readonly #numbers = new Map<string, number>()
  readonly #lives: IncarnationOptions
  readonly #roots = new Map<number, NodeHistory>()
  #kept: NodeHistory[] = []
  /** How many were run. */
  count = 0
  /** How often the program was called, replays and new lives included. */
  calls = 0

  constructor(plan: Plan, program: NodeProgram, lives: IncarnationOptions = { onEnd() {}, startCost: 0 }) {
    this.#plan = plan
    this.#program = program
    this.#lives = lives
  }

  getRoot(node: number): NodeHistory {
    const root =
      this.#roots.get(node) ?? this.#run(this.#newActor(node), node, undefined, 0, { kind: 'start' }, 0)
    this.#roots.set(node, root)
    return root
  }

  /** The history with one more thing at its end; `key` tells it from all others of its kind. */
  extend(history: NodeHistory, key: number, happening: ActorInput, now: Micros): NodeHistory {
    for (let known = history.child; known !== undefined; known = known.sibling) {
      if (known.key !== key || known.input.kind !== happening.kind) continue
      if (!known.didReadClock || Math.floor(known.at / clockTick) === Math.floor(now / clockTick))
        return known
    }
    if (this.#kept.length >= mostKept) this.#forget()
    const next = this.#run(this.#relive(history), history.node, history, key, happening, now)
    history.child = next
    this.#kept.push(next)
    return next
  }

  #forget(): void {
    for (const history of this.#kept) {
      history.sibling = undefined
      if (history.parent !== undefined) history.parent.child = undefined
    }
    this.#kept = []
  }

  #account(before: NodeHistory | undefined, news: string[]): number {
    return this.#number(`${before?.observationId ?? 0} ${news.join('\n')}`)
  }

  /** Equal texts have equal numbers, from 1 on. */
  #number(text: string): number {
    const known = this.#numbers.get(text)
    if (known !== undefined) return known
    this.#numbers.set(text, this.#numbers.size + 1)
    return this.#numbers.size
  }

  #relive(history: NodeHistory): Actor {
    const live = this.#live[history.node]
    if (live?.history === history) return live.actor
    const past: NodeHistory[] = []
    let from = history.parent
    for (; from !== undefined && from !== live?.history; from = from.parent) past.push(from)
    // A life that is on the way to this history only has to catch up.
    const actor = from !== undefined && live !== undefined ? live.actor : this.#newActor(history.node)
    for (const { input, at } of past.reverse()) actor.replay(input, at)
    actor.step(history.input, history.at)
    this.calls += past.length + 1
    return actor
  }

  #newActor(node: number): Actor {
    if (this.#live[node] !== undefined) this.#lives.onEnd(this.#nameOf(node))
    this.calls += this.#lives.startCost
    return new Actor(this.#nameOf(node), this.#plan, this.#program)
  }

  #nameOf(node: number): string {
    return this.#plan.nodes[node] as string
  }

  #run(
    actor: Actor,
    node: number,
    before: NodeHistory | undefined,
    key: number,
    happening: ActorInput,
    at: Micros,
  ): NodeHistory {
    this.calls++
    const outcome = actor.step(happening, at)
    const news = outcome.observations.slice()
    const sent: number[] = []
    for (const { dest, body } of outcome.sent) {
      const text = `${node} ${dest} ${JSON.stringify(body)}`
      if (isClient(dest) && dest !== 'c0') news.push(text)
      sent.push(this.#number(text))
    }
    const account = news.length === 0 ? (before?.observationId ?? 0) : this.#account(before, news)
    const history: NodeHistory = {
      id: this.count++,
      node,
      parent: before,
      input: happening,
      at,
      effects: outcome,
      sentIds: sent,
      observationId: account,
      key,
      didReadClock: actor.didReadClock,
      child: undefined,
      sibling: before?.child,
    }
    this.#live[node] = { history, actor }
    return history
  }
}
