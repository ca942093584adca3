import { type Body, harnessClientId, initMsgId, type Message } from '../protocol/message.ts'
import type { Fault, Plan, PlannedOperation, PollSchedule } from '../trace/plan.ts'
import { getFirstStartMs } from '../trace/start-times.ts'
import { type ClientHost, SimClient } from './clients.ts'
import type { SimAction } from './deliveries.ts'
import { type EventQueue, faultRank, type Micros, type Rank, toMicros } from './event-queue.ts'
import { type FaultContext, scheduleFault } from './faults.ts'

/** Continues a plan. `faults` replaces the whole list, and `operations` are appended. The past must be unchanged. */
export type PlanExtension = Pick<Plan, 'until' | 'faults' | 'operations'>

/**
 * Puts a plan's faults, requests and polls on the event queue. Whatever an extension adds gets the rank that it would
 * have had if the plan had contained it from the start, so both runs break ties in the same way.
 */
export class PlanScheduler {
  readonly harness: HarnessClient
  readonly #plan: Plan
  readonly #queue: EventQueue<SimAction>
  readonly #context: FaultContext
  readonly #clientHost: ClientHost
  readonly #clients = new Map<string, SimClient>()
  /** The `early` requests that are still waiting, each with the times at which its node has sent to peers. */
  readonly #earlyRequests = new Map<PlannedOperation, Set<Micros>>()
  #polls: (PollSchedule & { rank: Rank; nextRound: number })[] = []
  /** The rank that an additional client's first request would have had. */
  #newClientRank: Rank = 0
  #until: number

  constructor(
    plan: Plan,
    queue: EventQueue<SimAction>,
    context: FaultContext,
    send: (message: Message) => number,
  ) {
    this.#plan = plan
    this.#queue = queue
    this.#context = context
    this.#until = plan.until
    this.harness = new HarnessClient(plan, send)
    this.#clientHost = {
      now: () => queue.now,
      send,
      scheduleAt: (at, run, rank) => queue.schedule(at, { kind: 'callback', run }, rank),
      reserveRank: () => queue.reserveRank(),
      onTimeout: (message, src, dest) => context.record({ kind: 'timeout', message, src, dest }),
    }
  }

  get until(): Micros {
    return toMicros(this.#until)
  }

  start(startNodes: () => void): void {
    const { faults, nodes, operations, polls = [] } = this.#plan
    const startMs = getFirstStartMs(this.#plan)
    this.#queue.now = toMicros(startMs)
    this.#scheduleFaults(faults, undefined)
    startNodes()
    const scheduleStartup = (run: () => void) =>
      this.#clientHost.scheduleAt(toMicros(startMs), () => {
        run()
        this.#newClientRank = this.#queue.reserveRank()
      })
    scheduleStartup(() => {
      for (const node of nodes) this.harness.sendTopology(node)
    })
    this.#addOperations(
      operations.map((request) =>
        request.isSetup && request.at === 0 ? { ...request, at: startMs } : request,
      ),
      undefined,
    )
    for (const client of this.#clients.values()) scheduleStartup(() => client.sendNext())
    this.#polls = polls.map((schedule) => ({ ...schedule, rank: this.#queue.reserveRank(), nextRound: 0 }))
    this.#schedulePolls()
  }

  /** Returns the number of new clients. */
  extend({ until, faults, operations }: PlanExtension): number {
    const clientCount = this.#clients.size
    this.#queue.remove(({ kind }) => kind === 'fault')
    this.#scheduleFaults(faults, this.until)
    this.#until = until
    this.#addOperations(operations, this.#newClientRank)
    this.#schedulePolls()
    return this.#clients.size - clientCount
  }

  hasWaitingClient(): boolean {
    return [...this.#clients.values()].some((client) => client.isWaiting)
  }

  deliverToClient(message: Message): void {
    this.#clients.get(message.dest)?.receive(message)
  }

  onSendToPeer(node: string): void {
    const { now } = this.#queue
    for (const [request, sendTimes] of this.#earlyRequests) {
      const { early, client } = request
      if (!early || request.node !== node || now < toMicros(early.since)) continue
      sendTimes.add(now)
      if (sendTimes.size < early.afterSends) continue
      this.#earlyRequests.delete(request)
      this.#clientHost.scheduleAt(now + toMicros(1), () => this.#clients.get(client)?.sendNow(request))
    }
  }

  /** Everything before `resumeAt` has already happened. */
  #scheduleFaults(faults: Fault[], resumeAt: Micros | undefined): void {
    const scheduleAt = (ms: number, run: () => void) => {
      if (resumeAt === undefined || toMicros(ms) >= resumeAt)
        this.#queue.schedule(toMicros(ms), { kind: 'fault', run }, faultRank)
    }
    // Faults at time 0 apply immediately, so they also affect messages sent during startup.
    const begin = (ms: number, run: () => void) =>
      ms <= 0 && resumeAt === undefined ? run() : scheduleAt(ms, run)
    for (const fault of faults) scheduleFault(fault, this.#context, { begin, scheduleAt })
  }

  #addOperations(operations: PlannedOperation[], newClientRank: Rank | undefined): void {
    for (const operation of operations) {
      const client =
        this.#clients.get(operation.client) ??
        new SimClient(operation.client, this.#clientHost, newClientRank)
      this.#clients.set(client.id, client)
      client.add(operation)
      if (operation.early) this.#earlyRequests.set(operation, new Set())
    }
  }

  #schedulePolls(): void {
    for (const state of this.#polls) {
      const { from, everyMs, rounds } = state
      for (; from + everyMs * state.nextRound < this.#until; state.nextRound++) {
        const bodies = rounds[state.nextRound % rounds.length] ?? []
        const poll = () => this.harness.poll(bodies, (node) => this.#context.node(node).isUp)
        this.#clientHost.scheduleAt(toMicros(from + everyMs * state.nextRound), poll, state.rank)
      }
    }
  }
}

/** Sends the plan's topology and polls. Unlike a workload client, it never waits for a reply. */
class HarnessClient {
  readonly #plan: Plan
  readonly #send: (message: Message) => void
  #lastMsgId = initMsgId

  constructor(plan: Plan, send: (message: Message) => void) {
    this.#plan = plan
    this.#send = send
  }

  sendTopology(node: string): void {
    const { topology } = this.#plan
    if (topology !== undefined) this.#sendRequest(node, { type: 'topology', topology })
  }

  poll(bodies: Body[], isUp: (node: string) => boolean): void {
    for (const node of this.#plan.nodes.filter(isUp)) for (const body of bodies) this.#sendRequest(node, body)
  }

  #sendRequest(dest: string, body: Body): void {
    this.#send({ src: harnessClientId, dest, body: { ...body, msg_id: ++this.#lastMsgId } })
  }
}
