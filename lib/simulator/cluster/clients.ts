import type { Body, Json, Message } from '../protocol/message.ts'
import type { PlannedOperation } from '../trace/plan.ts'
import { type Micros, toMicros } from './event-queue.ts'

const clientTimeoutMs = 5000

export type ClientHost = {
  now(): Micros
  /** Sends a request and returns its message ID in the trace. */
  send(message: Message): number
  scheduleAt(at: Micros, action: () => void): void
  onTimeout(message: number, src: string, dest: string): void
}

/** Runs its operations in order, one at a time, like a Maelstrom client. Late replies are ignored. */
export class SimClient {
  readonly id: string
  readonly #host: ClientHost
  readonly #operations: PlannedOperation[]
  #position = 0
  #msgId = 0
  #outstanding: { msgId: number; message: number; node: string } | undefined
  #lastReply: Body | undefined

  constructor(id: string, operations: PlannedOperation[], host: ClientHost) {
    this.id = id
    this.#operations = operations
    this.#host = host
  }

  /** Sends the next request, or schedules it if it isn't due yet. */
  sendNext(): void {
    let operation = this.#operations[this.#position]
    while (operation?.notAfter !== undefined && toMicros(operation.notAfter) < this.#host.now())
      operation = this.#operations[++this.#position]
    if (operation === undefined || this.#outstanding !== undefined) return
    const due = toMicros(operation.at)
    if (due > this.#host.now()) {
      this.#host.scheduleAt(due, () => this.sendNext())
      return
    }
    this.#position++
    const msgId = ++this.#msgId
    const body: Body = { ...operation.body, ...this.#copyReplyFields(operation), msg_id: msgId }
    this.#outstanding = { msgId, message: -1, node: operation.node }
    const message = this.#host.send({ src: this.id, dest: operation.node, body })
    this.#outstanding.message = message
    const timeout = toMicros(operation.timeoutMs ?? clientTimeoutMs)
    this.#host.scheduleAt(this.#host.now() + timeout, () => this.#expire(msgId))
  }

  receive(message: Message): void {
    const request = this.#outstanding
    if (message.body.in_reply_to !== request?.msgId || message.src !== request?.node) return
    this.#outstanding = undefined
    this.#lastReply = message.body
    this.sendNext()
  }

  #copyReplyFields({ copies = {} }: PlannedOperation): { [field: string]: Json } {
    const copied: { [field: string]: Json } = {}
    for (const field in copies) {
      const value = this.#lastReply?.[copies[field] as string]
      if (value !== undefined) copied[field] = value
    }
    return copied
  }

  #expire(msgId: number): void {
    if (this.#outstanding?.msgId !== msgId) return
    this.#host.onTimeout(this.#outstanding.message, this.id, this.#outstanding.node)
    this.#outstanding = undefined
    this.sendNext()
  }
}

export function createClients(operations: PlannedOperation[], host: ClientHost): Map<string, SimClient> {
  const byClient = new Map<string, PlannedOperation[]>()
  for (const operation of operations) {
    const list = byClient.get(operation.client)
    if (list === undefined) byClient.set(operation.client, [operation])
    else list.push(operation)
  }
  return new Map([...byClient].map(([id, list]) => [id, new SimClient(id, list, host)]))
}
