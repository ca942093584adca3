import type { Body, Json, Message } from '../protocol/message.ts'
import { appendToRead, computeContext } from '../protocol/read-modify-write.ts'
import type { PlannedOperation } from '../trace/plan.ts'
import { type Micros, type Rank, toMicros } from './event-queue.ts'

export const clientTimeoutMs = 5000

export type ClientHost = {
  now(): Micros
  /** Sends a request and returns its message ID in the trace. */
  send(message: Message): number
  scheduleAt(at: Micros, action: () => void, rank?: Rank): void
  reserveRank(): Rank
  onTimeout(message: number, src: string, dest: string): void
}

/** Runs its operations in order, one at a time, like a Maelstrom client. Late replies are ignored. */
export class SimClient {
  readonly id: string
  readonly #host: ClientHost
  readonly #operations: PlannedOperation[] = []
  #position = 0
  #msgId = 0
  #outstanding: { msgId: number; message: number; node: string } | undefined
  #lastReply: Body | undefined
  /** Set while the client has run out of operations: the queue rank that another one would have had. */
  #idleRank: Rank | undefined

  constructor(id: string, host: ClientHost, idleRank: Rank | undefined) {
    this.id = id
    this.#host = host
    this.#idleRank = idleRank
  }

  get isWaiting(): boolean {
    return this.#outstanding !== undefined
  }

  add(operation: PlannedOperation): void {
    this.#operations.push(operation)
    if (this.#idleRank === undefined) return
    this.#host.scheduleAt(toMicros(operation.at), () => this.sendNext(), this.#idleRank)
    this.#idleRank = undefined
  }

  /** Sends the next request, or schedules it if it isn't due yet. */
  sendNext(): void {
    let operation = this.#operations[this.#position]
    while (operation?.notAfter !== undefined && toMicros(operation.notAfter) < this.#host.now())
      operation = this.#operations[++this.#position]
    if (this.#outstanding !== undefined) return
    if (operation === undefined) {
      this.#idleRank = this.#host.reserveRank()
      return
    }
    const due = toMicros(operation.at)
    if (due > this.#host.now()) this.#host.scheduleAt(due, () => this.sendNext())
    else this.sendNow(operation)
  }

  /** Sends the request even if it isn't due, provided that it's the next one and the client is free. */
  sendNow(operation: PlannedOperation): void {
    if (this.isWaiting || operation !== this.#operations[this.#position]) return
    this.#position++
    const msgId = ++this.#msgId
    const { appends } = operation
    const request = appends ? appendToRead(operation.body, this.#lastReply, appends) : operation.body
    const body: Body = { ...request, ...this.#copyReplyFields(operation), msg_id: msgId }
    this.#outstanding = { msgId, message: -1, node: operation.node }
    const message = this.#host.send({ src: this.id, dest: operation.node, body })
    this.#outstanding.message = message
    const timeout = toMicros(operation.timeoutMs ?? clientTimeoutMs)
    // During startup, the node's timers may not be running yet.
    this.#host.scheduleAt(Math.max(0, this.#host.now()) + timeout, () => this.#expire(msgId))
  }

  receive(message: Message): void {
    const request = this.#outstanding
    if (message.body.in_reply_to !== request?.msgId || message.src !== request?.node) return
    this.#outstanding = undefined
    this.#lastReply = message.body
    this.sendNext()
  }

  #copyReplyFields({ copies }: PlannedOperation): { [field: string]: Json } {
    if (copies === undefined || this.#lastReply === undefined) return {}
    // A store needn't return a context, because a client can compute it.
    const reply: Body = { context: computeContext(this.#lastReply), ...this.#lastReply }
    // A plan file may name fields such as "constructor", which every object inherits and can't assign.
    return Object.fromEntries(
      Object.entries(copies).flatMap(([field, source]) =>
        Object.hasOwn(reply, source) ? [[field, reply[source] as Json]] : [],
      ),
    )
  }

  #expire(msgId: number): void {
    if (this.#outstanding?.msgId !== msgId) return
    this.#host.onTimeout(this.#outstanding.message, this.id, this.#outstanding.node)
    this.#outstanding = undefined
    this.sendNext()
  }
}
