import { toMicros, toMs } from '../../simulator/cluster/event-queue.ts'
import type { NodeHost } from '../../simulator/cluster/program.ts'
import { createMemoryRecorder, type NewEvent } from '../../simulator/cluster/recorder.ts'
import { Simulation } from '../../simulator/cluster/simulate.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import { protocolViolation } from '../../simulator/protocol/parse-line.ts'
import { epochMs } from '../../simulator/trace/clock.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { TimedTrace } from '../../simulator/trace/trace.ts'
import { normalizeRealTimeEvents } from './normalize-events.ts'
import { ProcessNode } from './process-node.ts'
import type { SpawnCommand } from './subprocess.ts'

/** A node alone has nobody to hear from, so its run is over soon after the last answer. */
const lingerMs = 200
/** Short, so that a machine that stalls is noticed even while nothing is due. */
const longestNapMs = 25
/** For the last requests, which may have had to wait. */
const overtimeMs = 1000
const sampleMs = 150

export type RealTimeHost = {
  /** Milliseconds from any fixed point. */
  now(): number
  /** Milliseconds since the Unix epoch, as the programs' own clocks show them. */
  date(): number
  /** Told of the process group of every program, for whoever has to end it if nobody else does. */
  onSpawn(group: number | undefined): void
  onExit(group: number | undefined): void
}

export type RealTimeOptions = {
  /** How long a program may take to start and to answer `init`. */
  startupTimeoutMs?: number
  /**
   * Keeps as close to a simulation as a task's checks need: a node gets one message at a time, so the trace can tell what
   * each did, and the process for a restart is started before the run, so its start-up makes no answer late.
   */
  isGraded?: boolean
  /** Told how many milliseconds of the run have passed. */
  onProgress?: (ms: number) => void
}

/** One run of a plan with a process for each node: `start`, `play`, and `stop`, which leaves no process. */
export class RealTimeRun {
  readonly #plan: Plan
  readonly #command: SpawnCommand
  readonly #time: RealTimeHost
  readonly #options: RealTimeOptions
  readonly #recorder = createMemoryRecorder()
  readonly #simulation: Simulation
  readonly #all: ProcessNode[] = []
  /** Processes that the simulation hasn't asked for yet. */
  readonly #unused = new Set<ProcessNode>()
  readonly #current = new Map<string, ProcessNode>()
  readonly #lastDelivery = new Map<string, number>()
  /** Messages that are due, by node, in order. */
  readonly #inboxes = new Map<string, { since: number; planned: number; deliver: () => void }[]>()
  /** When each client's requests are meant to come. One that has fallen behind doesn't lose its place in an inbox. */
  readonly #plannedAt = new Map<string, number[]>()
  readonly #lateness: number[] = []
  #end: RunEnd | undefined
  #answered = 0
  #startedAt = Number.NaN
  #skew = 0
  #starvedMs = 0
  #tick = () => {}

  constructor(plan: Plan, command: SpawnCommand, time: RealTimeHost, options: RealTimeOptions) {
    this.#plan = plan
    this.#command = command
    this.#time = time
    this.#options = options
    for (const { client, at } of options.isGraded ? plan.operations : []) {
      const times = this.#plannedAt.get(client) ?? []
      this.#plannedAt.set(client, [...times, Math.max(at, times.at(-1) ?? 0)])
    }
    this.#simulation = new Simulation(
      plan,
      { create: (host) => this.#create(host) },
      {
        record: (event) => this.#record(event),
        end: (end) => {
          this.#end ??= end
        },
        heartbeat() {},
      },
    )
  }

  /** Starts the processes, and waits until each has answered `init` or one has failed. */
  async start(): Promise<void> {
    const { startupTimeoutMs = 10_000, isGraded } = this.#options
    const nodes = this.#plan.nodes.map((id) => this.#spawn(id))
    for (const fault of isGraded ? this.#plan.faults : [])
      if (fault.kind === 'crash' && fault.restartAt !== undefined) this.#spawn(fault.node)
    const error = await problemOf(nodes, startupTimeoutMs)
    if (error !== undefined)
      this.#end = { kind: 'threw', at: 0, node: '', while: protocolViolation, error, stack: '' }
  }

  async execute(): Promise<void> {
    if (this.#end !== undefined) return
    const { nodes, operations } = this.#plan
    const starvedMs = () => Math.max(...this.#all.map((node) => node.sampleCpuWaitMs()))
    // What they waited while they started doesn't count.
    starvedMs()
    const sampling = setInterval(() => {
      this.#starvedMs = Math.max(this.#starvedMs, starvedMs())
    }, sampleMs)
    this.#startedAt = this.#time.now()
    this.#skew = this.#time.date() - epochMs
    this.#simulation.start()
    await new Promise<void>((resolve) => {
      let timer: NodeJS.Timeout | undefined
      let { until } = this.#plan
      let due = 0
      this.#tick = () => {
        clearTimeout(timer)
        const now = this.#elapsed()
        const next = this.#catchUp()
        if (now >= due) this.#lateness.push(this.#elapsed() - due)
        const isAnswered = this.#answered >= operations.length
        if (nodes.length === 1 && isAnswered) until = Math.min(until, now + lingerMs)
        const last = isAnswered || !this.#options.isGraded ? until : until + overtimeMs
        if (now >= last) this.#end ??= { kind: 'finished', at: Math.ceil(this.#elapsed()) }
        due = Math.min(next, last, now + longestNapMs)
        this.#options.onProgress?.(now)
        if (this.#end !== undefined) resolve()
        else timer = setTimeout(this.#tick, Math.ceil(due - now))
      }
      this.#tick()
    })
    clearInterval(sampling)
    // Other runs may go on, and need the processors.
    for (const node of this.#all) node.applyFault('crash')
  }

  /** The trace's plan has the real date as every node's skew, so that checks know what the programs' clocks said. */
  async stop(): Promise<TimedTrace> {
    await Promise.all(this.#all.map((node) => node.kill()))
    for (const { processGroup } of this.#all) this.#time.onExit(processGroup)
    const plan = { ...this.#plan, skew: Object.fromEntries(this.#plan.nodes.map((id) => [id, this.#skew])) }
    const events = this.#options.isGraded
      ? normalizeRealTimeEvents(this.#recorder.events, plan.observe)
      : this.#recorder.events
    const late = Float64Array.from(this.#lateness).sort()
    return {
      trace: { version: 1, plan, events, end: this.#end as RunEnd },
      lateMs: {
        p99: late[Math.floor(late.length * 0.99)] ?? 0,
        max: Math.max(late.at(-1) ?? 0, this.#starvedMs),
      },
    }
  }

  /** Does all that is due and can be done. Returns when to do so again. */
  #catchUp(): number {
    this.#advance()
    const now = this.#elapsed()
    for (const [id, inbox] of this.#inboxes) {
      const node = this.#options.isGraded ? this.#current.get(id) : undefined
      while (inbox[0] !== undefined && !node?.isBusy(now - inbox[0].since)) inbox.shift()?.deliver()
      if (inbox.length === 0) this.#inboxes.delete(id)
    }
    const next = this.#advance()
    return this.#inboxes.size > 0 ? Math.min(next, now + 1) : next
  }

  #advance(): number {
    const since = this.#elapsed()
    const next = this.#simulation.advance(toMicros(since), (message, deliver) => {
      if (!this.#current.has(message.dest)) return deliver()
      const inbox = this.#inboxes.get(message.dest) ?? []
      const planned = this.#plannedAt.get(message.src)?.[(message.body.msg_id ?? 0) - 1] ?? since
      inbox.splice(inbox.findLastIndex((other) => other.planned <= planned) + 1, 0, {
        since,
        planned,
        deliver,
      })
      this.#inboxes.set(message.dest, inbox)
    })
    return toMs(next ?? Number.POSITIVE_INFINITY)
  }

  #record(event: NewEvent): number {
    // To the simulation every turn of a process is a timer. What it does in reaction to a message has that as its cause.
    if (event.kind === 'timer' && this.#current.get(event.node)?.isHandlingMessage)
      return this.#lastDelivery.get(event.node) as number
    const id = this.#recorder.record(event)
    if (event.kind === 'deliver') this.#lastDelivery.set(event.dest, id)
    const isAnswer = event.kind === 'deliver' && isClient(event.dest) && event.dest !== 'c0'
    if (isAnswer || event.kind === 'give-up') this.#answered++
    // A conversation has failed by then, and each further silence would take another five seconds.
    if (event.kind === 'give-up' && this.#options.isGraded && this.#plan.nodes.length === 1)
      this.#answered = this.#plan.operations.length
    return id
  }

  #elapsed(): number {
    return this.#time.now() - this.#startedAt
  }

  #spawn(id: string): ProcessNode {
    const node = new ProcessNode(id, this.#plan.nodes, this.#command, (act) => {
      if (this.#end !== undefined) return
      this.#advance()
      act()
      this.#tick()
    })
    this.#time.onSpawn(node.processGroup)
    this.#all.push(node)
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

/** Why a node isn't ready, if one isn't. They share the processors, so a large cluster gets more time. */
async function problemOf(nodes: ProcessNode[], withinMs: number): Promise<string | undefined> {
  const patienceMs = withinMs * Math.ceil(nodes.length / 5)
  const waiting = new Set(nodes)
  let timer: NodeJS.Timeout | undefined
  const problem = await new Promise<string | undefined>((resolve) => {
    timer = setTimeout(() => resolve([...waiting][0]?.describeInitTimeout(patienceMs)), patienceMs)
    for (const node of nodes) {
      node.init().then((problem) => {
        waiting.delete(node)
        if (problem !== undefined || waiting.size === 0) resolve(problem)
      })
    }
  })
  clearTimeout(timer)
  return problem
}
