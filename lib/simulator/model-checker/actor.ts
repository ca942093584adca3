import type { Micros } from '../cluster/event-queue.ts'
import { type SimContext, SimNode } from '../cluster/node.ts'
import { type NodeHost, type NodeProgram, RunAborted } from '../cluster/program.ts'
import { defaultCaps as caps, type Plan } from '../trace/plan.ts'
import type { ActorEffects, ActorInput } from './actor-step.ts'

/** One life of the program on one node, without a network: whoever holds it says what happens when. */
export class Actor {
  readonly #node: SimNode
  readonly #shown = new Set<string>()
  #shownText = ''
  #now: Micros = 0
  #outcome: ActorEffects = nothing()
  /** Whether the program asked for the time in the last step. Then its answer may depend on it. */
  didReadClock = false

  constructor(id: string, plan: Plan, program: NodeProgram) {
    const end = (why: string) => {
      this.#outcome.hasFailed = true
      this.#outcome.observations.push(why)
    }
    /** A step that goes on for ever ends where a run's whole allowance is used up. */
    const add = <Deed>(list: Deed[], deed: Deed, most: number, what: string) => {
      if (list.push(deed) <= most) return
      end(what)
      throw new RunAborted()
    }
    const world: SimContext = {
      plan,
      program: { create: (host) => program.create(this.#watched(host)) },
      maxMessageBytes: caps.messageBytes,
      now: () => this.#now,
      onSend: ({ id: src }, dest, body) =>
        add(this.#outcome.sent, { src, dest, body }, caps.messages, 'sent without an end'),
      onOversizedMessage: () => end('sent too large a message'),
      onTimerSet: (_node, timer, _life, at) =>
        add(
          this.#outcome.timersSet,
          { timer, delay: at - this.#now },
          caps.timers,
          'set timers without an end',
        ),
      onLog() {},
      onDrop() {},
      onError: (_node, { during, error }) => end(`threw in ${during}: ${error}`),
      onInvalidProgram: end,
    }
    this.#node = new SimNode(id, world)
  }

  /** Lets something happen at a time that is not before the last one. */
  step(happening: ActorInput, now: Micros): ActorEffects {
    this.replay(happening, now)
    const outcome = this.#outcome
    const { didReadClock } = this
    for (const sight of this.#node.observe()) {
      const told = JSON.stringify('value' in sight ? sight.value : sight.problem)
      outcome.observations.push(`${sight.kind} ${told}`)
      if (sight.kind === 'learn') this.#shown.add(told)
      if (sight.kind === 'forget') this.#shown.delete(told)
    }
    this.didReadClock = didReadClock
    if (outcome.observations.length > 0) this.#shownText = [...this.#shown].sort().join()
    outcome.visibleState = this.#shownText
    outcome.timersSet = outcome.timersSet.filter(
      ({ timer }) => this.#node.findTimerCause(timer) !== undefined,
    )
    return outcome
  }

  /** A step whose outcome is known already. It saves asking the node what it shows, which changes nothing. */
  replay(happening: ActorInput, now: Micros): void {
    this.#now = now
    this.didReadClock = false
    this.#outcome = nothing()
    this.#act(happening)
    this.#node.drainMicrotasks()
  }

  #act(happening: ActorInput): void {
    switch (happening.kind) {
      case 'start':
        this.#node.start()
        return
      case 'message':
        this.#node.receive(happening.message)
        return
      case 'timer':
        this.#node.fireTimer(happening.timer)
        return
    }
  }

  #watched(host: NodeHost): NodeHost {
    const reading = (read: () => number) => () => {
      this.didReadClock = true
      return read()
    }
    const { clearTimer } = host
    host.now = reading(host.now)
    host.uptime = reading(host.uptime)
    host.clearTimer = (timer) => {
      this.#outcome.timersCleared.push(timer)
      clearTimer(timer)
    }
    return host
  }
}

function nothing(): ActorEffects {
  return { sent: [], timersSet: [], timersCleared: [], observations: [], visibleState: '', hasFailed: false }
}
