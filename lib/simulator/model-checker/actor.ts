import type { Micros } from '../cluster/event-queue.ts'
import { type SimContext, SimNode } from '../cluster/node.ts'
import { type NodeHost, type NodeProgram, RunAborted } from '../cluster/program.ts'
import type { Message } from '../protocol/message.ts'
import { defaultCaps as caps, type Plan } from '../trace/plan.ts'

export type ActorInput =
  | { kind: 'start' }
  | { kind: 'message'; message: Message }
  | { kind: 'timer'; timer: number }

/** The result of one node handling one input. */
export type ActorEffects = {
  sent: Message[]
  /** Excludes timers that were cleared in the same call. */
  timersSet: { timer: number; delay: Micros }[]
  timersCleared: number[]
  /** State changes and failures, as opaque strings that are only compared for equality. */
  observations: string[]
  /** An order-independent fingerprint of the node's observed values. */
  visibleState: string
  /** True if the program threw or exceeded a resource cap. */
  hasFailed: boolean
}

/** Runs a program on a single node with no network. The caller supplies every input and its time. */
export class Actor {
  readonly #node: SimNode
  readonly #values = new Set<string>()
  #visibleState = ''
  #now: Micros = 0
  #effects: ActorEffects = createEmptyEffects()
  /** True if the last call read the clock, so that its effects may depend on the time. */
  didReadClock = false

  constructor(id: string, plan: Plan, program: NodeProgram) {
    const fail = (reason: string) => {
      this.#effects.hasFailed = true
      this.#effects.observations.push(reason)
    }
    // Applying the per-run cap to a single call stops infinite loops.
    const pushCapped = <Item>(list: Item[], item: Item, limit: number, reason: string) => {
      if (list.push(item) <= limit) return
      fail(reason)
      throw new RunAborted()
    }
    const context: SimContext = {
      plan,
      program: { create: (host) => program.create(this.#instrumentHost(host)) },
      maxMessageBytes: caps.messageBytes,
      now: () => this.#now,
      onSend: ({ id: src }, dest, body) =>
        pushCapped(this.#effects.sent, { src, dest, body }, caps.messages, 'message cap exceeded'),
      onOversizedMessage: () => fail('message size cap exceeded'),
      onTimerSet: (_node, timer, _incarnation, at) =>
        pushCapped(
          this.#effects.timersSet,
          { timer, delay: at - this.#now },
          caps.timers,
          'timer cap exceeded',
        ),
      onLog() {},
      keepsLogs: () => false,
      onDrop() {},
      onError: (_node, { during, error }) => fail(`threw in ${during}: ${error}`),
      onInvalidProgram: fail,
    }
    this.#node = new SimNode(id, context)
  }

  /** Handles one input. `now` must not decrease between calls. */
  handle(input: ActorInput, now: Micros): ActorEffects {
    this.replay(input, now)
    const effects = this.#effects
    const { didReadClock } = this
    for (const observation of this.#node.observe()) {
      const key = JSON.stringify('value' in observation ? observation.value : observation.detail)
      effects.observations.push(`${observation.kind} ${key}`)
      if (observation.kind === 'learn') this.#values.add(key)
      if (observation.kind === 'forget') this.#values.delete(key)
    }
    this.didReadClock = didReadClock
    if (effects.observations.length > 0) this.#visibleState = [...this.#values].sort().join()
    effects.visibleState = this.#visibleState
    effects.timersSet = effects.timersSet.filter(({ timer }) => this.#node.isTimerPending(timer))
    return effects
  }

  /** Like `handle`, but skips the observation. Use it when the effects are already known. */
  replay(input: ActorInput, now: Micros): void {
    this.#now = now
    this.didReadClock = false
    this.#effects = createEmptyEffects()
    this.#dispatch(input)
    this.#node.drainMicrotasks()
  }

  #dispatch(input: ActorInput): void {
    switch (input.kind) {
      case 'start':
        this.#node.start()
        return
      case 'message':
        this.#node.receive(input.message)
        return
      case 'timer':
        this.#node.fireTimer(input.timer)
        return
    }
  }

  #instrumentHost(host: NodeHost): NodeHost {
    const trackClockRead = (read: () => number) => () => {
      this.didReadClock = true
      return read()
    }
    const { clearTimer } = host
    host.now = trackClockRead(host.now)
    host.uptime = trackClockRead(host.uptime)
    host.clearTimer = (timer) => {
      this.#effects.timersCleared.push(timer)
      clearTimer(timer)
    }
    return host
  }
}

function createEmptyEffects(): ActorEffects {
  return { sent: [], timersSet: [], timersCleared: [], observations: [], visibleState: '', hasFailed: false }
}
