import { isClient } from '../protocol/message.ts'
import type { Program } from '../sim/program.ts'
import type { Micros } from '../sim/queue.ts'
import type { Plan } from '../trace/plan.ts'
import { Actor } from './actor.ts'
import type { Happening, Outcome } from './happening.ts'

/**
 * All that has happened to one node, as the last thing and what was before it. What a node does depends on its own
 * history alone, so two clusters whose nodes have the same histories are one.
 */
export type History = {
  id: number
  node: number
  before: History | undefined
  happening: Happening
  at: Micros
  outcome: Outcome
  /** The numbers of the messages that it sent, in order. */
  sent: number[]
  /** Equal where an onlooker noticed the same from the beginning on: what the node showed and told clients, in order. */
  account: number
  /** Tells its last happening from all others that could have come instead. */
  key: number
  /** If the program read its clock in the last step, this history holds for that millisecond only. */
  readClock: boolean
  /** The histories that go on from here, as a linked list: most have just one. */
  child: History | undefined
  sibling: History | undefined
}

/** A life that can go on from where a history ends. */
type Live = { history: History; actor: Actor }

/** How far the clock of a program tells two times apart. */
const clockTick: Micros = 1000

/** About 100 MB. Beyond that the histories are forgotten, and run again when they're needed. */
const mostKept = 100_000

/** How lives of the program end, and the effort of starting one, counted in calls of the program. */
export type Lives = { onEnd(node: string): void; effort: number }

/**
 * Runs each history of a node once. A program cannot be copied as it stands, so one that is to go on from an earlier
 * point begins a new life and is told again what had happened until then.
 */
export class Histories {
  readonly #plan: Plan
  readonly #program: Program
  readonly #live: (Live | undefined)[] = []
  readonly #numbers = new Map<string, number>()
  readonly #lives: Lives
  readonly #roots = new Map<number, History>()
  #kept: History[] = []
  /** How many were run. */
  count = 0
  /** How often the program was called, replays and new lives included. */
  calls = 0

  constructor(plan: Plan, program: Program, lives: Lives = { onEnd() {}, effort: 0 }) {
    this.#plan = plan
    this.#program = program
    this.#lives = lives
  }

  begin(node: number): History {
    const root =
      this.#roots.get(node) ?? this.#run(this.#newActor(node), node, undefined, 0, { kind: 'start' }, 0)
    this.#roots.set(node, root)
    return root
  }

  /** The history with one more thing at its end; `key` tells it from all others of its kind. */
  next(history: History, key: number, happening: Happening, now: Micros): History {
    for (let known = history.child; known !== undefined; known = known.sibling) {
      if (known.key !== key || known.happening.kind !== happening.kind) continue
      if (!known.readClock || Math.floor(known.at / clockTick) === Math.floor(now / clockTick)) return known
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
      if (history.before !== undefined) history.before.child = undefined
    }
    this.#kept = []
  }

  #account(before: History | undefined, news: string[]): number {
    return this.#number(`${before?.account ?? 0} ${news.join('\n')}`)
  }

  /** Equal texts have equal numbers, from 1 on. */
  #number(text: string): number {
    const known = this.#numbers.get(text)
    if (known !== undefined) return known
    this.#numbers.set(text, this.#numbers.size + 1)
    return this.#numbers.size
  }

  #relive(history: History): Actor {
    const live = this.#live[history.node]
    if (live?.history === history) return live.actor
    const past: History[] = []
    let from = history.before
    for (; from !== undefined && from !== live?.history; from = from.before) past.push(from)
    // A life that is on the way to this history only has to catch up.
    const actor = from !== undefined && live !== undefined ? live.actor : this.#newActor(history.node)
    for (const { happening, at } of past.reverse()) actor.repeat(happening, at)
    actor.step(history.happening, history.at)
    this.calls += past.length + 1
    return actor
  }

  #newActor(node: number): Actor {
    if (this.#live[node] !== undefined) this.#lives.onEnd(this.#nameOf(node))
    this.calls += this.#lives.effort
    return new Actor(this.#nameOf(node), this.#plan, this.#program)
  }

  #nameOf(node: number): string {
    return this.#plan.nodes[node] as string
  }

  #run(
    actor: Actor,
    node: number,
    before: History | undefined,
    key: number,
    happening: Happening,
    at: Micros,
  ): History {
    this.calls++
    const outcome = actor.step(happening, at)
    const news = outcome.noticed.slice()
    const sent: number[] = []
    for (const { dest, body } of outcome.sent) {
      const text = `${node} ${dest} ${JSON.stringify(body)}`
      if (isClient(dest) && dest !== 'c0') news.push(text)
      sent.push(this.#number(text))
    }
    const account = news.length === 0 ? (before?.account ?? 0) : this.#account(before, news)
    const history: History = {
      id: this.count++,
      node,
      before,
      happening,
      at,
      outcome,
      sent,
      account,
      key,
      readClock: actor.readClock,
      child: undefined,
      sibling: before?.child,
    }
    this.#live[node] = { history, actor }
    return history
  }
}
