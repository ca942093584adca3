import { type Body, isClient, isStartupTopology, type Message } from '../protocol/message.ts'
import {
  createCutoffEnd,
  type DiscardReason,
  type DropReason,
  getHandlerLabel,
  getObserverReadLabel,
  type ReadEffects,
  type RunEnd,
  startupLabel,
  timerLabel,
} from '../trace/event.ts'
import { listWrittenKeys } from '../trace/observed-keys.ts'
import { listDocumentedPolls, type Plan } from '../trace/plan.ts'
import type { LogCut } from '../trace/trace.ts'
import { type ExceededCap, ResourceBudget, raisableCaps } from './budget.ts'
import { createRecordedCause, type EventCause, TimerCause, toCauseField } from './cause.ts'
import { CrashAfterSend, type InFlightMessage } from './crash-after-send.ts'
import { type Delivery, PendingDeliveries, type SimAction } from './deliveries.ts'
import { EventQueue, type Micros, toMs } from './event-queue.ts'
import * as events from './events.ts'
import type { FaultContext } from './faults.ts'
import { SimNetwork } from './network.ts'
import { type SimContext, SimNode } from './node.ts'
import { type PlanExtension, PlanScheduler } from './plan-scheduler.ts'
import { type NodeProgram, RunAborted, type UncaughtError } from './program.ts'
import type { Recorder, UntimedEvent } from './recorder.ts'
import { MaelstromServices } from './services.ts'

/** Runs a program against a plan and records every event. Deterministic. */
export class Simulation implements SimContext {
  readonly plan: Plan
  readonly program: NodeProgram
  readonly maxMessageBytes: number
  readonly #recorder: Recorder
  readonly #queue = new EventQueue<SimAction>()
  readonly #network: SimNetwork
  readonly #nodes: Map<string, SimNode>
  readonly #budget: ResourceBudget
  readonly #crashAfterSend = new CrashAfterSend()
  readonly #services: MaelstromServices
  readonly #scheduler: PlanScheduler
  readonly #deliveries = new PendingDeliveries(this.#queue, (sent, reason) => this.#drop(sent, reason))
  /** Undefined if the plan has no observer. */
  readonly #readLabel: string | undefined
  #nextMessageId = 0
  #end: RunEnd | undefined
  #logCut: LogCut | undefined
  #activity = startupLabel
  /** The message being handled. Its `causeId` is the deliver event. */
  #receiving: InFlightMessage | undefined

  constructor(plan: Plan, program: NodeProgram, recorder: Recorder) {
    this.plan = plan
    this.program = program
    this.#recorder = recorder
    this.#readLabel = plan.observe && getObserverReadLabel(plan.observe.request.type)
    this.#budget = new ResourceBudget(plan)
    this.maxMessageBytes = this.#budget.maxMessageBytes
    this.#network = new SimNetwork(plan)
    this.#services = new MaelstromServices(plan)
    this.#nodes = new Map(plan.nodes.map((id) => [id, new SimNode(id, this)]))
    const context: FaultContext = {
      network: this.#network,
      crashAfterSend: this.#crashAfterSend,
      node: (id) => this.#getNode(id),
      record: (event) => this.#record(event),
      restart: (node) => this.#startNode(node, true),
      applyMessageFault: (fault) => this.#deliveries.applyFault(fault),
    }
    const scheduled = program.usesStdio ? { ...plan, polls: listDocumentedPolls(plan) } : plan
    this.#scheduler = new PlanScheduler(scheduled, this.#queue, context, (sent) => this.#sendRequest(sent))
  }

  run(): RunEnd {
    this.start()
    return this.#runToEnd()
  }

  /** Continues a finished run. The result is guaranteed to match a run of the whole plan only if it finishes again. */
  extend(extension: PlanExtension): RunEnd {
    this.#end = undefined
    if (this.#logCut) this.#recorder.cutLogs?.(this.#logCut)
    // Starting a client counts toward the event cap.
    for (let added = this.#scheduler.extend(extension); added > 0; added--) this.#countEvent()
    return this.#runToEnd()
  }

  #runToEnd(): RunEnd {
    const { until } = this.#scheduler
    while (this.#end === undefined) {
      const due = this.#queue.nextDueAt
      if (due === undefined) return this.#finishNormally(Math.max(0, this.#nowMs))
      if (due >= until && !this.isAwaitingReplies())
        return this.#finishNormally(toMs(Math.max(until, this.#queue.now)))
      if (this.#recorder.shouldStop?.()) return this.#finish(createCutoffEnd('work', 0, this.#nowMs))
      this.#execute(this.#queue.next() as SimAction)
    }
    return this.#end
  }

  readonly isAwaitingReplies = () => this.plan.awaitsReplies === true && this.#scheduler.hasWaitingClient()

  /** Drives a real-time run: executes due actions, passes deliveries to `gate`, and returns the next due time. */
  advance(
    now: Micros,
    gate: (message: Message, dueAt: Micros, deliver: () => void) => void,
  ): Micros | undefined {
    while ((this.#queue.nextDueAt ?? now + 1) <= now && this.#end === undefined) {
      const next = this.#queue.next() as SimAction
      if (next.kind === 'deliver') gate(next.inFlight.message, this.#queue.now, () => this.#execute(next))
      else this.#execute(next)
    }
    this.#queue.now = now
    return this.#queue.nextDueAt
  }

  start(): void {
    this.#scheduler.start(() => {
      for (const node of this.#nodes.values()) this.#startNode(node, false)
    })
  }

  #execute(action: SimAction): void {
    if (action.kind === 'deliver') this.#deliver(action)
    else action.run()
    this.#countEvent()
  }

  #countEvent(): void {
    const exceeded = this.#budget.countEvent()
    if (exceeded !== undefined) this.#abortAtCap(exceeded, undefined)
  }

  #startNode(node: SimNode, isRestart: boolean): void {
    const id = this.#record({ kind: 'start', node: node.id, isRestart })
    this.#callProgram(node, createRecordedCause(id), startupLabel, () => node.start())
    if (isRestart) this.#scheduler.harness.sendTopology(node.id)
  }

  #deliver(delivery: Delivery): void {
    const { inFlight } = delivery
    const { message } = inFlight
    const { src, dest } = message
    if (isClient(dest)) {
      this.#recorder.record(events.createDeliverEvent(inFlight, this.#nowMs))
      this.#scheduler.deliverToClient(message)
      return
    }
    if (this.#services.has(dest)) {
      const cause = this.#recorder.record(events.createDeliverEvent(inFlight, this.#nowMs))
      this.#dispatch({ src: dest, dest: src, body: this.#services.handleRequest(message) }, cause)
      return
    }
    const node = this.#getNode(dest)
    const partition = isClient(src) ? undefined : this.#network.findPartition(src, dest)
    if (partition !== undefined) this.#drop(inFlight, 'partition', partition)
    else if (!node.isUp) this.#drop(inFlight, 'crashed')
    else if (node.isPaused) this.#deliveries.hold(delivery, node, () => this.#arrive(node, inFlight))
    else this.#arrive(node, inFlight)
  }

  #arrive(node: SimNode, inFlight: InFlightMessage): void {
    const dueTimer = node.findDueTimer()
    if (dueTimer !== undefined) {
      this.#fireTimer(node, node.incarnation, dueTimer)
      // The timer may have ended the run, or triggered a `crash-after-sending` fault.
      if (this.#end !== undefined) return
      if (!node.isUp) {
        this.#drop(inFlight, 'crashed')
        return
      }
    }
    const { message, messageId } = inFlight
    if (node.needsReadBefore(message)) {
      this.#catchUp(node)
      if (this.#end !== undefined) return
    }
    const delivered = this.#recorder.record(events.createDeliverEvent(inFlight, this.#nowMs))
    this.#receiving = { message, messageId, causeId: delivered }
    this.#callProgram(node, createRecordedCause(delivered), getHandlerLabel(message.body.type), () =>
      node.receive(message),
    )
    this.#receiving = undefined
  }

  #fireTimer(node: SimNode, incarnation: number, timer: number): void {
    // A timer stays in the queue after it is cleared or postponed, or its node crashes.
    if (node.incarnation !== incarnation || !node.canFire(timer)) return
    if (node.isPaused) {
      node.deferUntilResume(() => this.#fireTimer(node, incarnation, timer))
      return
    }
    const setBy = node.findTimerCause(timer)
    const record = () => this.#recorder.record(events.createTimerEvent(node.id, setBy, this.#nowMs))
    this.#callProgram(node, new TimerCause(setBy, record), timerLabel, () => node.fireTimer(timer))
  }

  /** Runs program code, drains its microtasks, and records any change in the node's state. */
  #callProgram(node: SimNode, cause: EventCause, activity: string, run: () => void): void {
    if (this.#end !== undefined) return
    this.#activity = activity
    this.#recorder.heartbeat(node.id, activity, this.#nowMs)
    node.cause = cause
    try {
      run()
      node.drainMicrotasks()
      if (this.#end !== undefined) return
      this.#observe(node, cause)
      this.#flushBufferedSends(node)
    } catch (error) {
      if (!(error instanceof RunAborted)) throw error
    }
  }

  /** Records what changed in the timers that no read followed. Any of them may be the cause, so the changes have none. */
  #catchUp(node: SimNode): void {
    try {
      this.#observe(node, undefined)
    } catch (error) {
      if (!(error instanceof RunAborted)) throw error
    }
  }

  /** Reads the node and records its changes, either after the event `cause`, or to make up for a skipped read. */
  #observe(node: SimNode, cause: EventCause | undefined): void {
    if (this.#readLabel === undefined) return
    const activity = this.#activity
    this.#activity = this.#readLabel
    this.#recorder.beforeRead?.(node.id, this.#readLabel, this.#nowMs)
    const observations = cause ? node.observe() : node.catchUp()
    this.#activity = activity
    for (const observation of observations) {
      const causeId = cause?.resolveId()
      this.#recorder.record(events.createObservationEvent(observation, node.id, causeId, this.#nowMs))
      const exceeded = this.#budget.countObservation(observation)
      if (exceeded !== undefined) this.#abortAtCap(exceeded, node)
    }
  }

  // SimContext implementation
  now(): Micros {
    return this.#queue.now
  }

  onSend(node: SimNode, dest: string, body: Body, size: number): void {
    if (this.#end !== undefined) throw new RunAborted()
    this.#dispatch({ src: node.id, dest, body }, node.cause?.resolveId(), size)
    const exceeded = this.#budget.countMessage(size)
    if (exceeded !== undefined) this.#abortAtCap(exceeded, node)
  }

  onOversizedMessage(node: SimNode): void {
    this.#abortAtCap({ cap: 'message-bytes', limit: this.maxMessageBytes }, node)
  }

  onTimerSet(node: SimNode, timer: number, incarnation: number, at: Micros): void {
    this.#queue.schedule(at, { kind: 'callback', run: () => this.#fireTimer(node, incarnation, timer) })
    const exceeded = this.#budget.checkTimers(node.pendingTimers)
    if (exceeded !== undefined) this.#abortAtCap(exceeded, node)
  }

  readonly keepsLogs = () => this.#budget.keepsLogs

  onLog(node: SimNode, text: string, frame?: string): void {
    const { kept, exceeded } = this.#budget.countLogLine()
    const details = frame === undefined ? {} : { frame }
    if (kept)
      this.#record({ kind: 'log', node: node.id, text, ...details, ...toCauseField(node.cause?.resolveId()) })
    else this.onLogDropped()
    if (exceeded !== undefined) this.#abortAtCap(exceeded, node)
  }

  onLogDropped(nodeLimit?: number): void {
    if (this.#logCut !== undefined || this.#end !== undefined) return
    const at = this.#nowMs
    this.#logCut =
      nodeLimit === undefined
        ? { at, limit: this.#budget.maxLogLines, scope: 'run' }
        : { at, limit: nodeLimit, scope: 'node' }
    this.#recorder.cutLogs?.(this.#logCut)
  }

  onError(node: SimNode, { during, error, stack }: UncaughtError): void {
    const readType = this.#activity === this.#readLabel ? this.plan.observe?.request.type : undefined
    const isInRead = readType !== undefined && during === getHandlerLabel(readType)
    const label = isInRead ? this.#activity : during
    this.#finish({ kind: 'threw', at: this.#nowMs, node: node.id, while: label, error, stack })
  }

  onInvalidProgram(detail: string): void {
    this.#finish({ kind: 'no-program', at: 0, detail })
  }

  onDrop(reason: DiscardReason): void {
    if (this.#receiving !== undefined) this.#drop(this.#receiving, reason)
  }

  /** Ends the run, unless the recorder raises the cap. If `node` is executing, throws to unwind its stack. */
  #abortAtCap(exceeded: ExceededCap, node: SimNode | undefined): void {
    const site = { at: this.#nowMs, node: node?.id ?? '', while: this.#activity, stack: '' }
    const end: RunEnd = { kind: 'capped', ...exceeded, ...site }
    const canRaise = this.#end === undefined && exceeded.cap in raisableCaps
    const caps = canRaise ? this.#recorder.raiseCaps?.(end) : undefined
    if (caps !== undefined && this.#budget.raise(caps, exceeded)) return
    this.#finish({ ...end, ...this.#describeReads(), stack: node?.captureStack() ?? '' })
    if (node !== undefined) throw new RunAborted()
  }

  #finishNormally(at: number): RunEnd {
    return this.#finish({ kind: 'finished', at, ...this.#describeReads() })
  }

  #describeReads(): ReadEffects {
    const nodes = [...this.#nodes.values()]
    return {
      ...(nodes.some((node) => node.hasReadSetTimer) && { hasReadSetTimer: true }),
      ...(nodes.some((node) => node.hasChangeInTimerOfRead) && { hasChangeInTimerOfRead: true }),
    }
  }

  #finish(end: RunEnd): RunEnd {
    if (this.#end === undefined) {
      this.#end = end
      this.#recorder.end(end)
    }
    return this.#end
  }

  #sendRequest(request: Message): number {
    const { observe } = this.plan
    if (observe && 'keys' in observe && observe.addsWrittenKeys)
      for (const node of this.#nodes.values()) node.observeKeys(observe, listWrittenKeys(request.body))
    return this.#dispatch(request, undefined)
  }

  /** Records and sends a message, and returns its ID. */
  #dispatch(message: Message, cause: number | undefined, size?: number): number {
    const messageId = this.#nextMessageId++
    const causeId = this.#recorder.record(
      events.createSendEvent(messageId, message, cause, this.#nowMs),
      size,
    )
    const inFlight = { message, messageId, causeId }
    if (!this.#crashAfterSend.intercept(inFlight)) this.#route(inFlight)
    return messageId
  }

  /** Messages to and from clients bypass the network, so they have no latency or loss. */
  #route(inFlight: InFlightMessage): void {
    const { src, dest } = inFlight.message
    if (isClient(dest)) this.#deliveries.schedule(inFlight)
    else if (!this.#nodes.has(dest) && !this.#services.has(dest)) this.#drop(inFlight, 'no-such-node')
    // A peer's message may be due at the very moment of a restart.
    else if (isStartupTopology(inFlight.message) && this.#getNode(dest).incarnation > 1)
      this.#deliveries.scheduleFirst(inFlight)
    else if (isClient(src)) this.#deliveries.schedule(inFlight)
    else {
      this.#scheduler.onSendToPeer(src)
      const outcome = this.#network.decideDelivery(inFlight.message)
      const number = this.#network.countSent(src, dest)
      if (outcome.kind === 'dropped') this.#drop(inFlight, outcome.reason, outcome.by)
      else for (const delay of outcome.delays) this.#deliveries.schedule(inFlight, delay, number)
    }
  }

  /** Flushes the messages buffered by a `crash-after-sending` fault, and crashes the node if it triggered. */
  #flushBufferedSends(node: SimNode): void {
    const outcome = this.#crashAfterSend.endEvent(node.id)
    if (outcome === undefined) return
    for (const inFlight of outcome.sent) this.#route(inFlight)
    for (const inFlight of outcome.lost) this.#drop(inFlight, 'sender-crashed')
    if (outcome.last === undefined) return
    this.#record({ kind: 'crash', node: node.id, cause: outcome.last.causeId })
    node.crash()
  }

  #drop(inFlight: InFlightMessage, reason: DropReason, partition?: string): void {
    this.#recorder.record(events.createDropEvent(inFlight, reason, partition, this.#nowMs))
  }

  #record(event: UntimedEvent): number {
    return this.#recorder.record({ ...event, at: this.#nowMs })
  }

  get #nowMs(): number {
    return toMs(this.#queue.now)
  }

  #getNode(id: string): SimNode {
    const node = this.#nodes.get(id)
    if (node === undefined) throw new Error(`Scenario ${this.plan.scenario} refers to unknown node ${id}`)
    return node
  }
}
