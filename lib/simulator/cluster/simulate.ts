import { type Body, isClient, type Message } from '../protocol/message.ts'
import { type DropReason, getHandlerLabel, type RunEnd, startupLabel, timerLabel } from '../trace/event.ts'
import type { Plan } from '../trace/plan.ts'
import type { SimAction } from './action.ts'
import { type ExceededCap, ResourceBudget } from './budget.ts'
import { createRecordedCause, type EventCause, TimerCause, toCauseField } from './cause.ts'
import { createClients, type SimClient } from './clients.ts'
import { CrashAfterSend, type InFlightMessage } from './crash-after-send.ts'
import { EventQueue, type Micros, toMicros, toMs } from './event-queue.ts'
import * as events from './events.ts'
import { scheduleFaults } from './faults.ts'
import { SimNetwork } from './network.ts'
import { type SimContext, SimNode } from './node.ts'
import { schedulePolls } from './polls.ts'
import { type NodeProgram, RunAborted, type UncaughtError } from './program.ts'
import type { Recorder, UntimedEvent } from './recorder.ts'
import { MaelstromServices } from './services.ts'

/** Runs a program through a plan, telling the recorder all that happens. Nothing but the arguments has a say in it. */
export function simulate(plan: Plan, program: NodeProgram, recorder: Recorder): RunEnd {
  return new Simulation(plan, program, recorder).run()
}

export class Simulation implements SimContext {
  readonly plan: Plan
  readonly program: NodeProgram
  readonly maxMessageBytes: number
  readonly #recorder: Recorder
  readonly #queue = new EventQueue<SimAction>()
  readonly #network: SimNetwork
  readonly #nodes: Map<string, SimNode>
  readonly #clients: Map<string, SimClient>
  readonly #budget: ResourceBudget
  readonly #lastWords = new CrashAfterSend()
  readonly #services: MaelstromServices
  #messages = 0
  #asked = 0
  #end: RunEnd | undefined
  #during = startupLabel
  /** The message in hand, with its delivery as the cause of whatever becomes of it. */
  #receiving: InFlightMessage | undefined

  constructor(plan: Plan, program: NodeProgram, recorder: Recorder) {
    this.plan = plan
    this.program = program
    this.#recorder = recorder
    this.#budget = new ResourceBudget(plan.caps)
    this.maxMessageBytes = this.#budget.maxMessageBytes
    this.#network = new SimNetwork(plan)
    this.#services = new MaelstromServices(plan)
    this.#nodes = new Map(plan.nodes.map((id) => [id, new SimNode(id, this)]))
    this.#clients = createClients(plan.operations, {
      now: () => this.#queue.now,
      send: (message) => this.#dispatch(message, undefined),
      scheduleAt: (at, act) => this.#queue.schedule(at, { kind: 'do', run: act }),
      onTimeout: (message, src, dest) => this.#record({ kind: 'give-up', message, src, dest }),
    })
  }

  run(): RunEnd {
    this.start()
    const until = toMicros(this.plan.until)
    while (this.#end === undefined) {
      const due = this.#queue.nextDueAt
      if (due === undefined) return this.#close({ kind: 'finished', at: this.#ms })
      if (due >= until) return this.#close({ kind: 'finished', at: toMs(until) })
      this.#happen(this.#queue.next() as SimAction)
    }
    return this.#end
  }

  /** For real time: does what is due by now, but hands deliveries to `gate`. Says when the next thing is due. */
  advance(now: Micros, gate: (message: Message, deliver: () => void) => void): Micros | undefined {
    while ((this.#queue.nextDueAt ?? now + 1) <= now && this.#end === undefined) {
      const next = this.#queue.next() as SimAction
      if (next.kind === 'deliver') gate(next.inFlight.message, () => this.#happen(next))
      else this.#happen(next)
    }
    this.#queue.now = now
    return this.#queue.nextDueAt
  }

  start(): void {
    const at = (ms: number, act: () => void) => this.#queue.schedule(toMicros(ms), { kind: 'do', run: act })
    scheduleFaults(this.plan, {
      network: this.#network,
      crashAfterSend: this.#lastWords,
      node: (id) => this.#nodeNamed(id),
      scheduleAt: at,
      record: (event) => this.#record(event),
      restart: (node) => this.#start(node, true),
    })
    for (const node of this.#nodes.values()) this.#start(node, false)
    at(0, () => {
      for (const node of this.#nodes.values()) this.#tellTopology(node)
    })
    for (const client of this.#clients.values()) at(0, () => client.sendNext())
    schedulePolls(this.plan, at, (id, body) => this.#nodeNamed(id).isUp && this.#ask(id, body))
  }

  #happen(happening: SimAction): void {
    if (happening.kind === 'deliver') this.#deliver(happening.inFlight)
    else happening.run()
    const excess = this.#budget.countEvent()
    if (excess !== undefined) this.#capped(excess, undefined)
  }

  // What happens to nodes

  #start(node: SimNode, again: boolean): void {
    const id = this.#record({ kind: 'start', node: node.id, again })
    this.#step(node, createRecordedCause(id), startupLabel, () => node.start())
    if (again) this.#tellTopology(node)
  }

  #tellTopology(node: SimNode): void {
    const { topology } = this.plan
    if (topology !== undefined) this.#ask(node.id, { type: 'topology', topology })
  }

  /** The harness's own request; nobody waits for the answer. */
  #ask(dest: string, body: Body): void {
    this.#dispatch({ src: 'c0', dest, body: { ...body, msg_id: ++this.#asked } }, undefined)
  }

  #deliver(departure: InFlightMessage): void {
    const { message } = departure
    const { src, dest } = message
    if (isClient(dest)) {
      this.#recorder.record(events.createDeliverEvent(departure, this.#ms))
      this.#clients.get(dest)?.receive(message)
      return
    }
    if (this.#services.has(dest)) {
      const cause = this.#recorder.record(events.createDeliverEvent(departure, this.#ms))
      this.#dispatch({ src: dest, dest: src, body: this.#services.handleRequest(message) }, cause)
      return
    }
    const node = this.#nodeNamed(dest)
    const by = isClient(src) ? undefined : this.#network.findPartition(src, dest)
    if (by !== undefined) this.#drop(departure, 'cut', by)
    else if (!node.isUp) this.#drop(departure, 'crashed')
    else if (node.isPaused) {
      const arrive = () => this.#arrive(node, departure)
      node.deferUntilResume(arrive, () => this.#drop(departure, 'crashed'))
    } else this.#arrive(node, departure)
  }

  #arrive(node: SimNode, departure: InFlightMessage): void {
    const { message, messageId } = departure
    const delivered = this.#recorder.record(events.createDeliverEvent(departure, this.#ms))
    this.#receiving = { message, messageId, causeId: delivered }
    this.#step(node, createRecordedCause(delivered), getHandlerLabel(message.body.type), () =>
      node.receive(message),
    )
    this.#receiving = undefined
  }

  #fire(node: SimNode, life: number, timer: number): void {
    const setBy = node.incarnation === life ? node.findTimerCause(timer) : undefined
    if (setBy === undefined) return
    if (node.isPaused) {
      node.deferUntilResume(() => this.#fire(node, life, timer))
      return
    }
    const { event } = setBy
    const record = () => this.#recorder.record(events.createTimerEvent(node.id, event, this.#ms))
    this.#step(node, new TimerCause(event, record), timerLabel, () => node.fireTimer(timer))
  }

  /** Lets the program act, runs its promises, and looks at what it knows now. */
  #step(node: SimNode, cause: EventCause, during: string, act: () => void): void {
    if (this.#end !== undefined) return
    this.#during = during
    this.#recorder.heartbeat(node.id, during, this.#ms)
    node.cause = cause
    try {
      act()
      node.drainMicrotasks()
      if (this.#end !== undefined) return
      for (const sight of node.observe())
        this.#recorder.record(events.createObservationEvent(sight, node.id, cause.resolveId(), this.#ms))
      this.#letGo(node)
    } catch (error) {
      if (!(error instanceof RunAborted)) throw error
    }
  }

  // What nodes do

  now(): Micros {
    return this.#queue.now
  }

  onSend(node: SimNode, dest: string, body: Body, size: number): void {
    if (this.#end !== undefined) throw new RunAborted()
    this.#dispatch({ src: node.id, dest, body }, node.cause?.resolveId())
    const excess = this.#budget.countMessage(size)
    if (excess !== undefined) this.#capped(excess, node)
  }

  onOversizedMessage(node: SimNode): void {
    this.#capped({ cap: 'message-bytes', limit: this.maxMessageBytes }, node)
  }

  onTimerSet(node: SimNode, timer: number, life: number, at: Micros): void {
    this.#queue.schedule(at, { kind: 'do', run: () => this.#fire(node, life, timer) })
    const excess = this.#budget.checkTimers(node.pendingTimers)
    if (excess !== undefined) this.#capped(excess, node)
  }

  onLog(node: SimNode, text: string): void {
    const { kept, exceeded } = this.#budget.countLogLine()
    if (kept) this.#record({ kind: 'log', node: node.id, text, ...toCauseField(node.cause?.resolveId()) })
    if (exceeded !== undefined) this.#capped(exceeded, node)
  }

  onError(node: SimNode, { during, error, stack }: UncaughtError): void {
    this.#close({ kind: 'threw', at: this.#ms, node: node.id, while: during, error, stack })
  }

  onInvalidProgram(detail: string): void {
    this.#close({ kind: 'no-program', at: 0, detail })
  }

  onDrop(reason: 'filter' | 'unhandled'): void {
    if (this.#receiving !== undefined) this.#drop(this.#receiving, reason)
  }

  /** Ends a runaway; when it is in the middle of a node's step, leaves the program's frames by a throw. */
  #capped({ cap, limit }: ExceededCap, node: SimNode | undefined): void {
    const at = this.#ms
    const stack = node?.captureStack() ?? ''
    this.#close({ kind: 'capped', at, cap, limit, node: node?.id ?? '', while: this.#during, stack })
    if (node !== undefined) throw new RunAborted()
  }

  #close(end: RunEnd): RunEnd {
    if (this.#end === undefined) {
      this.#end = end
      this.#recorder.end(end)
    }
    return this.#end
  }

  // Messages

  /** Records a send and decides its fate. A client's messages take no time and are never lost. */
  #dispatch(message: Message, cause: number | undefined): number {
    const number = this.#messages++
    const sentBy = this.#recorder.record(events.createSendEvent(number, message, cause, this.#ms))
    const departure = { message, messageId: number, causeId: sentBy }
    if (!this.#lastWords.intercept(departure)) this.#depart(departure)
    return number
  }

  #depart(departure: InFlightMessage): void {
    const { src, dest } = departure.message
    const arrival: SimAction = { kind: 'deliver', inFlight: departure }
    const { now } = this.#queue
    if (isClient(dest)) this.#queue.schedule(now, arrival)
    else if (!this.#nodes.has(dest) && !this.#services.has(dest)) this.#drop(departure, 'no-such-node')
    else if (isClient(src)) this.#queue.schedule(now, arrival)
    else {
      const fate = this.#network.decideDelivery(src, dest)
      if (fate.kind === 'dropped') this.#drop(departure, fate.reason, fate.by)
      else for (const delay of fate.delays) this.#queue.schedule(now + delay, arrival)
    }
  }

  /** Sends on what was held back; if the node's last message is among it, that one leaves alone, and the node is down. */
  #letGo(node: SimNode): void {
    const outcome = this.#lastWords.endEvent(node.id)
    if (outcome === undefined) return
    for (const departure of outcome.sent) this.#depart(departure)
    for (const departure of outcome.lost) this.#drop(departure, 'sender-crashed')
    if (outcome.last === undefined) return
    this.#record({ kind: 'crash', node: node.id, cause: outcome.last.causeId })
    node.crash()
  }

  #drop(departure: InFlightMessage, reason: DropReason, by?: string): void {
    this.#recorder.record(events.createDropEvent(departure, reason, by, this.#ms))
  }

  #record(event: UntimedEvent): number {
    return this.#recorder.record({ ...event, at: this.#ms })
  }

  get #ms(): number {
    return toMs(this.#queue.now)
  }

  #nodeNamed(id: string): SimNode {
    const node = this.#nodes.get(id)
    if (node === undefined)
      throw new Error(`The plan of ${this.plan.scenario} names ${id}, which is no node of it`)
    return node
  }
}
