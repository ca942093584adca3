import { SimNode, type World } from '../sim/node.ts'
import { type Host, type Program, RunAborted } from '../sim/program.ts'
import type { Micros } from '../sim/queue.ts'
import { defaultCaps as caps, type Plan } from '../trace/plan.ts'
import type { Happening, Outcome } from './happening.ts'

/** One life of the program on one node, without a network: whoever holds it says what happens when. */
export class Actor {
  readonly #node: SimNode
  readonly #shown = new Set<string>()
  #shownText = ''
  #now: Micros = 0
  #outcome: Outcome = nothing()
  /** Whether the program asked for the time in the last step. Then its answer may depend on it. */
  readClock = false

  constructor(id: string, plan: Plan, program: Program) {
    const end = (why: string) => {
      this.#outcome.isOver = true
      this.#outcome.noticed.push(why)
    }
    /** A step that goes on for ever ends where a run's whole allowance is used up. */
    const add = <Deed>(list: Deed[], deed: Deed, most: number, what: string) => {
      if (list.push(deed) <= most) return
      end(what)
      throw new RunAborted()
    }
    const world: World = {
      plan,
      program: { create: (host) => program.create(this.#watched(host)) },
      messageBytes: caps.messageBytes,
      now: () => this.#now,
      sent: ({ id: src }, dest, body) =>
        add(this.#outcome.sent, { src, dest, body }, caps.messages, 'sent without an end'),
      tooLarge: () => end('sent too large a message'),
      timerSet: (_node, timer, _life, at) =>
        add(this.#outcome.set, { timer, wait: at - this.#now }, caps.timers, 'set timers without an end'),
      logged() {},
      refused() {},
      failed: (_node, { during, error }) => end(`threw in ${during}: ${error}`),
      notAProgram: end,
    }
    this.#node = new SimNode(id, world)
  }

  /** Lets something happen at a time that is not before the last one. */
  step(happening: Happening, now: Micros): Outcome {
    this.repeat(happening, now)
    const outcome = this.#outcome
    const { readClock } = this
    for (const sight of this.#node.look()) {
      const told = JSON.stringify('value' in sight ? sight.value : sight.problem)
      outcome.noticed.push(`${sight.kind} ${told}`)
      if (sight.kind === 'learn') this.#shown.add(told)
      if (sight.kind === 'forget') this.#shown.delete(told)
    }
    this.readClock = readClock
    if (outcome.noticed.length > 0) this.#shownText = [...this.#shown].sort().join()
    outcome.shown = this.#shownText
    outcome.set = outcome.set.filter(({ timer }) => this.#node.setBy(timer) !== undefined)
    return outcome
  }

  /** A step whose outcome is known already. It saves asking the node what it shows, which changes nothing. */
  repeat(happening: Happening, now: Micros): void {
    this.#now = now
    this.readClock = false
    this.#outcome = nothing()
    this.#act(happening)
    this.#node.drain()
  }

  #act(happening: Happening): void {
    switch (happening.kind) {
      case 'start':
        this.#node.start()
        return
      case 'message':
        this.#node.receive(happening.message)
        return
      case 'timer':
        this.#node.fire(happening.timer)
        return
    }
  }

  #watched(host: Host): Host {
    const reading = (read: () => number) => () => {
      this.readClock = true
      return read()
    }
    const { clearTimer } = host
    host.now = reading(host.now)
    host.uptime = reading(host.uptime)
    host.clearTimer = (timer) => {
      this.#outcome.cleared.push(timer)
      clearTimer(timer)
    }
    return host
  }
}

function nothing(): Outcome {
  return { sent: [], set: [], cleared: [], noticed: [], shown: '', isOver: false }
}
