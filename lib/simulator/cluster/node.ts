import { findContractViolation } from '../protocol/contract.ts'
import { type Body, isClient, type Message } from '../protocol/message.ts'
import { createRng } from '../random.ts'
import { epochMs } from '../trace/clock.ts'
import type { Plan } from '../trace/plan.ts'
import type { EventCause } from './cause.ts'
import { type Micros, toMicros, toMs } from './event-queue.ts'
import { StateObserver } from './observer.ts'
import type { NodeHost, NodeProgram, ProgramInstance, UncaughtError } from './program.ts'

/** What a node needs from the simulation around it. */
export type SimContext = {
  plan: Plan
  program: NodeProgram
  now(): Micros
  maxMessageBytes: number
  /** Called for a message that leaves the node; `size` is about its bytes. */
  onSend(node: SimNode, dest: string, body: Body, size: number): void
  onOversizedMessage(node: SimNode): void
  onTimerSet(node: SimNode, timer: number, life: number, at: Micros): void
  onLog(node: SimNode, text: string): void
  onError(node: SimNode, failure: UncaughtError): void
  onDrop(reason: 'filter' | 'unhandled'): void
  onInvalidProgram(problem: string): void
}

/** A node's place in the cluster. It may crash and come back: each life is a new start of the program. */
export class SimNode {
  readonly id: string
  readonly #world: SimContext
  #instance: ProgramInstance | undefined
  #observer: StateObserver | undefined
  #life = 0
  #clockOffset: number
  /** Live timers of this life, with what set each. */
  readonly #timers = new Map<number, EventCause | undefined>()
  /** What the program did while it was only being asked. */
  #deed: string | undefined
  #observing = false
  /** While paused, what waits for the resume. */
  #held: { act: () => void; lose: () => void }[] | undefined
  /** The event that is being processed: the cause of whatever the program does now. */
  cause: EventCause | undefined

  constructor(id: string, world: SimContext) {
    this.id = id
    this.#world = world
    this.#clockOffset = world.plan.skew?.[id] ?? 0
  }

  get isUp(): boolean {
    return this.#instance !== undefined
  }

  get incarnation(): number {
    return this.#life
  }

  get pendingTimers(): number {
    return this.#timers.size
  }

  start(): void {
    this.#life++
    const { observe, seed } = this.#world.plan
    this.#observer = observe === undefined ? undefined : new StateObserver(observe)
    const random = createRng(seed, `node ${this.id} life ${this.#life}`)
    this.#instance = this.#world.program.create(this.#host(random))
    const problem = this.#instance.start()
    if (problem !== undefined) this.#world.onInvalidProgram(problem)
  }

  crash(): void {
    this.#instance?.applyFault?.('crash')
    this.#instance = undefined
    this.#timers.clear()
    const held = this.#held ?? []
    this.#held = undefined
    for (const { lose } of held) lose()
  }

  get isPaused(): boolean {
    return this.#held !== undefined
  }

  pause(): void {
    this.#instance?.applyFault?.('pause')
    this.#held ??= []
  }

  resume(): void {
    this.#instance?.applyFault?.('resume')
    const held = this.#held ?? []
    this.#held = undefined
    for (const { act } of held) act()
  }

  /** Puts `act` off until a paused node's resume; if it crashes before, there is only `lose`. */
  deferUntilResume(act: () => void, lose: () => void = () => {}): void {
    this.#held?.push({ act, lose })
  }

  stepClock(ms: number): void {
    this.#clockOffset += ms
  }

  receive(message: Message): void {
    const isRequest = message.body.msg_id !== undefined && isClient(message.src)
    const problem = isRequest ? findContractViolation(this.#world.plan.contract, message.body) : undefined
    this.#instance?.receive(message, problem)
  }

  /** The event that set a timer, if the timer still stands. */
  findTimerCause(timer: number): { event: number | undefined } | undefined {
    return this.#timers.has(timer) ? { event: this.#timers.get(timer)?.recordedId } : undefined
  }

  fireTimer(timer: number): void {
    this.#timers.delete(timer)
    this.#instance?.fireTimer(timer)
  }

  drainMicrotasks(): void {
    this.#instance?.drainMicrotasks()
  }

  captureStack(): string {
    return this.#instance?.captureStack() ?? ''
  }

  observe(): ReturnType<StateObserver['observe']> {
    if (this.#instance === undefined || this.#observer === undefined) return []
    this.#observing = true
    this.#deed = undefined
    const sights = this.#observer.observe(this.#instance, () => this.#deed)
    this.#observing = false
    return sights
  }

  #host(random: () => number): NodeHost {
    const world = this.#world
    const life = this.#life
    const startedAt = world.now()
    const clock = () => Math.floor(epochMs + toMs(world.now()) + this.#clockOffset)
    return {
      id: this.id,
      nodeIds: world.plan.nodes,
      maxMessageBytes: world.maxMessageBytes,
      send: (dest, body, size, msgId, inReplyTo) => {
        if (this.#observing) this.#deed ??= 'sent a message'
        else if (this.#life === life) {
          if (typeof dest !== 'string') throw new Error(badDestination(dest))
          if (msgId !== undefined) body.msg_id = msgId
          else if (body.msg_id !== undefined) delete body.msg_id
          if (inReplyTo !== undefined) body.in_reply_to = inReplyTo
          world.onSend(this, dest, body, size)
        }
      },
      reportOversizedMessage: () => world.onOversizedMessage(this),
      setTimer: (timer, ms) => {
        if (this.#observing) {
          this.#deed ??= 'set a timer'
          return
        }
        this.#timers.set(timer, this.cause)
        world.onTimerSet(this, timer, life, world.now() + Math.max(1, toMicros(ms)))
      },
      clearTimer: (timer) => {
        this.#timers.delete(timer)
      },
      now: clock,
      uptime: () => toMs(world.now() - startedAt),
      random,
      log: (text) => {
        if (!this.#observing) world.onLog(this, text)
      },
      fail: (failure) => world.onError(this, failure),
      dropMessage: (reason) => world.onDrop(reason),
    }
  }
}

function badDestination(dest: unknown): string {
  return `a message needs the name of the node it is for, such as "n2", and got ${dest === null ? 'null' : typeof dest}`
}
