import { quantile } from '../../../common/collections.ts'
import { toMicros, toMs } from '../../../simulator/cluster/event-queue.ts'
import type { NodeHost } from '../../../simulator/cluster/program.ts'
import { createMemoryRecorder, type NewEvent } from '../../../simulator/cluster/recorder.ts'
import { Simulation } from '../../../simulator/cluster/simulate.ts'
import {
  harnessClientId,
  isClient,
  isService,
  isStartupTopology,
  type Message,
} from '../../../simulator/protocol/message.ts'
import { protocolViolation } from '../../../simulator/protocol/parse-line.ts'
import { getEpochMs } from '../../../simulator/trace/clock.ts'
import type { Cutoff, DataRace, RunEnd, TraceEvent } from '../../../simulator/trace/event.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { LoggedStackTrace, TimedTrace } from '../../../simulator/trace/trace.ts'
import { isGrowOnly, normalizeRealTimeEvents } from './normalize-events.ts'
import { type InitError, ProcessNode } from './process-node.ts'
import { monitorStarvation } from './starvation-monitor.ts'
import type { SpawnCommand } from './subprocess.ts'

/** A single-node run ends this long after the last reply, since there is no gossip to wait for. */
const lingerMs = 200
/** Short enough to detect a stalled machine even when no events are due. */
const maxTickMs = 25
/** Extra time for final requests that were held in an inbox. */
const gracePeriodMs = 1000
const sampleMs = 150

export type RealTimeHost = {
  /** Milliseconds from any fixed point. */
  now(): number
  /** Wall-clock time in milliseconds since the Unix epoch. */
  date(): number
  /** Reports each process group, so that the host can kill orphans. */
  onSpawn(group: number | undefined): void
  onExit(group: number | undefined): void
}

export type RealTimeOptions = {
  /** Time allowed to start and reply to `init`. */
  startupTimeoutMs?: number
  /**
   * Mimics the simulator for grading: delivers one message at a time, so that effects can be attributed to it, and
   * spawns replacement processes in advance, so that restarts don't delay replies.
   */
  isGraded?: boolean
  /** Never skips a poll, so every effect has its true cause, but slow reads can delay messages by seconds. */
  pollsEveryMessage?: boolean
  /** Reads a node only after its messages, so a change that a timer makes is seen late. */
  skipsIdlePolls?: boolean
  /** Called with the elapsed time. */
  onProgress?: (ms: number) => void
  /** Called for each batch of events, which starts at `from`. A result ends the run there. */
  findCutoff?: (events: TraceEvent[], from: number) => Cutoff | undefined
}

type InboxEntry = { message: Message; queuedAt: number; planned: number; deliver: () => void }

/** Runs a plan with one process per node. Call `start`, `execute` and `stop` in that order. */
export class RealTimeRun {
  readonly #plan: Plan
  readonly #command: SpawnCommand
  readonly #host: RealTimeHost
  readonly #options: RealTimeOptions
  readonly #recorder = createMemoryRecorder()
  readonly #simulation: Simulation
  readonly #processes: ProcessNode[] = []
  /** Spawned, but not yet attached to the simulation. */
  readonly #unused = new Set<ProcessNode>()
  readonly #current = new Map<string, ProcessNode>()
  readonly #lastDelivery = new Map<string, number>()
  /** Maps a delivery during a pause in polling to the poll that saw its effect, numbered per node. */
  readonly #sharedPolls = new Map<number, number>()
  /** Messages that are due, by node, in the order that the simulator would deliver them. */
  readonly #inboxes = new Map<string, InboxEntry[]>()
  /** Each client's planned request times. Inboxes sort by these, so a delayed request keeps its position. */
  readonly #plannedAt = new Map<string, number[]>()
  readonly #setupTypes = new Set(['topology'])
  readonly #lateness: number[] = []
  #end: RunEnd | undefined
  /** A race with only one known line. The run goes on, because a later report may have both. */
  #partialRace: DataRace | undefined
  #completedRequests = 0
  #scannedEvents = 0
  #startedAt = Number.NaN
  #skew = 0
  #maxCpuWaitMs = 0
  #starvation = 0
  #startupTimedOut = false
  #tick = () => {}

  constructor(plan: Plan, command: SpawnCommand, host: RealTimeHost, options: RealTimeOptions) {
    // The simulator can't hold back a process's clocks, so checks must not find seeded start times in the trace's plan.
    this.#plan = { ...plan, startSpreadMs: 0 }
    this.#command = command
    this.#host = host
    this.#options = options
    for (const { client, at } of options.isGraded ? plan.operations : []) {
      const times = this.#plannedAt.get(client) ?? []
      this.#plannedAt.set(client, [...times, Math.max(at, times.at(-1) ?? 0)])
    }
    for (const { body, isSetup } of plan.operations) if (isSetup) this.#setupTypes.add(body.type)
    this.#simulation = new Simulation(
      this.#plan,
      { create: (host) => this.#create(host), usesStdio: true },
      {
        record: (event) => this.#record(event),
        cutLogs: (cut) => this.#recorder.cutLogs?.(cut),
        end: (end) => {
          this.#end ??= end
        },
        heartbeat() {},
      },
    )
  }

  /** Spawns the processes and waits until all have replied to `init` or one has failed. */
  async start(): Promise<void> {
    const { startupTimeoutMs = 10_000, isGraded } = this.#options
    const nodes = this.#plan.nodes.map((id) => this.#spawn(id))
    for (const fault of isGraded ? this.#plan.faults : [])
      if (fault.kind === 'crash' && fault.restartAt !== undefined) this.#spawn(fault.node)
    const stopMonitor = this.#monitorStarvation()
    const failure = await initNodes(nodes, startupTimeoutMs, () => {
      this.#startupTimedOut = true
    })
    // Starting many processes at once starves them briefly on any machine, which doesn't explain a timeout.
    this.#starvation = stopMonitor().at(-1) ?? 0
    if (failure !== undefined) this.#end ??= { kind: 'threw', at: 0, node: '', ...failure, stack: '' }
  }

  async execute(): Promise<void> {
    if (this.#end !== undefined) return
    const { nodes, operations } = this.#plan
    const sampleCpuWaitMs = () => Math.max(...this.#processes.map((node) => node.child.sampleCpuWaitMs()))
    // Discard the CPU wait accumulated during startup.
    sampleCpuWaitMs()
    const sampling = setInterval(() => {
      this.#maxCpuWaitMs = Math.max(this.#maxCpuWaitMs, sampleCpuWaitMs())
    }, sampleMs)
    // Grading retries a failed run instead, and its tighter deadlines can't afford the sampling.
    const stopMonitor = this.#options.isGraded ? () => [] : this.#monitorStarvation()
    this.#startedAt = this.#host.now()
    this.#skew = this.#host.date() - getEpochMs(this.#plan)
    this.#simulation.start()
    await new Promise<void>((resolve) => {
      let timer: NodeJS.Timeout | undefined
      let { until } = this.#plan
      let due = 0
      this.#tick = () => {
        clearTimeout(timer)
        const now = this.#elapsed()
        const next = this.#catchUp()
        this.#applyCutoff()
        if (now >= due) this.#lateness.push(this.#elapsed() - due)
        const isWorkloadDone = this.#completedRequests >= operations.length
        if (nodes.length === 1 && isWorkloadDone) until = Math.min(until, now + lingerMs)
        if (now >= until && this.#simulation.isAwaitingReplies()) until = now + maxTickMs
        const deadline = isWorkloadDone || !this.#options.isGraded ? until : until + gracePeriodMs
        if (now >= deadline) this.#end ??= { kind: 'finished', at: Math.ceil(this.#elapsed()) }
        due = Math.min(next, deadline, now + maxTickMs)
        this.#options.onProgress?.(now)
        if (this.#end !== undefined) resolve()
        else timer = setTimeout(this.#tick, Math.ceil(due - now))
      }
      this.#tick()
    })
    clearInterval(sampling)
    this.#starvation = Math.max(0, ...stopMonitor())
    // Free the CPU for concurrent runs.
    for (const node of this.#processes) node.applyFault('crash')
  }

  /** Records the wall-clock offset as each node's skew, so that checks can reconstruct the nodes' clocks. */
  async stop(): Promise<TimedTrace> {
    await Promise.all(this.#processes.map((node) => node.kill()))
    for (const { child } of this.#processes) this.#host.onExit(child.processGroup)
    if (this.#partialRace && this.#end && this.#end.kind !== 'data-race')
      this.#end = { kind: 'data-race', at: this.#end.at, race: this.#partialRace }
    const plan = { ...this.#plan, skew: Object.fromEntries(this.#plan.nodes.map((id) => [id, this.#skew])) }
    const events = this.#options.isGraded
      ? normalizeRealTimeEvents(this.#recorder.events, plan, this.#sharedPolls)
      : this.#recorder.events
    const stackTrace = this.#findStackTrace()
    const { logCut } = this.#recorder
    return {
      trace: {
        version: 1,
        plan,
        events,
        end: this.#end as RunEnd,
        ...(stackTrace && { stackTrace }),
        ...(logCut && { logCut }),
      },
      lateMs: {
        p99: quantile(this.#lateness, 0.99) ?? 0,
        max: Math.max(quantile(this.#lateness, 1) ?? 0, this.#maxCpuWaitMs),
      },
      pollDelayMs: Math.max(...this.#processes.map(({ poller }) => poller.maxDelayMs)),
      skippedPolls: this.#sharedPolls.size > 0 || this.#processes.some((node) => node.isTooSlowToPoll),
      starvation: this.#starvation,
      startupTimedOut: this.#startupTimedOut,
    }
  }

  #monitorStarvation(): () => number[] {
    const getGroups = () => this.#processes.map((node) => node.child.processGroup)
    return monitorStarvation(getGroups, () => this.#host.now())
  }

  #findStackTrace(): LoggedStackTrace | undefined {
    if (this.#end?.kind === 'data-race') return undefined
    // The error for an exit already quotes the end of stderr.
    const quoted = this.#end?.kind === 'threw' ? this.#end.error : ''
    return this.#processes
      .map(({ id, stackTrace }) => ({ node: id, lines: stackTrace.lines }))
      .find(({ lines }) => lines.some((line) => !quoted.includes(line)))
  }

  #applyCutoff(): void {
    const { events } = this.#recorder
    const cutoff = this.#options.findCutoff?.(events, this.#scannedEvents)
    this.#scannedEvents = events.length
    if (cutoff === undefined) return
    events.length = cutoff.length
    this.#end = cutoff.end
  }

  /** Processes due events and deliverable messages. Returns the time of the next tick. */
  #catchUp(): number {
    this.#advance()
    const now = this.#elapsed()
    for (const [id, inbox] of this.#inboxes) {
      const node = this.#current.get(id) as ProcessNode
      const mustWait = ({ message, queuedAt, planned }: InboxEntry) =>
        node.isSettingUp(this.#setupTypes) ||
        (this.#options.isGraded &&
          (node.holdForPoll(message, now - planned, this.#needsOwnPoll) || node.isBusy(now - queuedAt)))
      while (inbox[0] !== undefined && !mustWait(inbox[0])) inbox.shift()?.deliver()
      if (inbox.length === 0) this.#inboxes.delete(id)
    }
    const next = this.#advance()
    return this.#inboxes.size > 0 ? Math.min(next, now + 1) : next
  }

  /** Checks compare the states before and after a request. A later poll can only show both if nothing is overwritten. */
  readonly #needsOwnPoll = ({ src }: Message) =>
    this.#options.pollsEveryMessage ||
    (isClient(src) && (this.#plan.nodes.length === 1 || !isGrowOnly(this.#plan)))

  #advance(): number {
    const queuedAt = this.#elapsed()
    const next = this.#simulation.advance(toMicros(queuedAt), (message, dueAt, deliver) => {
      // A node may need a service's reply to finish starting.
      if (!this.#current.has(message.dest) || isService(message.src)) return deliver()
      const inbox = this.#inboxes.getOrInsert(message.dest, [])
      // After a restart, the inbox may still hold messages that were due earlier.
      const planned = isStartupTopology(message)
        ? Number.NEGATIVE_INFINITY
        : (this.#plannedAt.get(message.src)?.[(message.body.msg_id ?? 0) - 1] ?? toMs(dueAt))
      inbox.splice(inbox.findLastIndex((other) => other.planned <= planned) + 1, 0, {
        message,
        queuedAt,
        planned,
        deliver,
      })
    })
    return toMs(next ?? Number.POSITIVE_INFINITY)
  }

  #record(event: NewEvent): number {
    // Process output enters the simulation through a timer. If a message triggered it, use that as the cause instead.
    if (event.kind === 'timer' && this.#current.get(event.node)?.isHandlingMessage)
      return this.#lastDelivery.get(event.node) as number
    const id = this.#recorder.record(event)
    if (event.kind === 'deliver') {
      this.#lastDelivery.set(event.dest, id)
      const poller = this.#current.get(event.dest)?.poller
      if (poller?.isPaused) this.#sharedPolls.set(id, poller.pollCount)
    }
    const isReply = event.kind === 'deliver' && isClient(event.dest) && event.dest !== harnessClientId
    if (isReply || event.kind === 'timeout') this.#completedRequests++
    // The run has already failed, and each further timeout would take another five seconds.
    if (event.kind === 'timeout' && this.#options.isGraded && this.#plan.nodes.length === 1)
      this.#completedRequests = this.#plan.operations.length
    return id
  }

  #elapsed(): number {
    return this.#host.now() - this.#startedAt
  }

  #spawn(id: string): ProcessNode {
    const node = new ProcessNode(id, this.#plan, this.#command, {
      interrupt: (action) => {
        if (this.#end !== undefined) return
        this.#advance()
        action()
        this.#tick()
      },
      onRace: (race) => {
        if (this.#end !== undefined) return
        if (race.accesses.length === 1) this.#partialRace ??= race
        // The elapsed time is NaN during startup.
        else this.#end = { kind: 'data-race', at: Math.ceil(this.#elapsed()) || 0, race }
      },
      skipsIdlePolls: this.#options.skipsIdlePolls === true,
    })
    this.#host.onSpawn(node.child.processGroup)
    this.#processes.push(node)
    this.#unused.add(node)
    return node
  }

  #create(host: NodeHost): ProcessNode {
    const node = [...this.#unused].find(({ id }) => id === host.id) ?? this.#spawn(host.id)
    this.#unused.delete(node)
    this.#current.set(host.id, node)
    return node.attach(host)
  }
}

/** Returns the first startup error, if any. Larger clusters get more time because their nodes share the CPU. */
async function initNodes(
  nodes: ProcessNode[],
  baseTimeoutMs: number,
  onTimeout: () => void,
): Promise<InitError> {
  const timeoutMs = baseTimeoutMs * Math.ceil(nodes.length / 5)
  const waiting = new Set(nodes)
  let timer: NodeJS.Timeout | undefined
  const initError = await new Promise<InitError>((resolve) => {
    timer = setTimeout(() => {
      onTimeout()
      const [node] = waiting
      resolve(node && { error: node.describeInitTimeout(timeoutMs), while: protocolViolation })
    }, timeoutMs)
    for (const node of nodes) {
      node.init().then((initError) => {
        waiting.delete(node)
        if (initError !== undefined || waiting.size === 0) resolve(initError)
      })
    }
  })
  clearTimeout(timer)
  return initError
}
