import { unquoteBigIntegers } from '../protocol/big-integers.ts'
import { type Body, harnessClientId, isClient, isService, type Message } from '../protocol/message.ts'
import {
  type OutgoingMessage,
  parseMessageLine,
  protocolViolation,
  spoofedSource,
  truncateLine,
} from '../protocol/parse-line.ts'
import { ChangeTracker } from './change-tracker.ts'
import type { NodePort } from './port.ts'

// Captured before the program can replace it.
const { stringify } = JSON

/** `init` and observer queries use message IDs above any that a plan uses. */
const baseMsgId = 1_000_000_000

/** Measured from the first message that has to wait for `init_ok`. */
export const initTimeoutMs = 5000

/** Just under the client timeout. */
const stallTimeoutMs = 4900
/** Stall timers count toward the program's timer cap. */
const maxStallTimers = 100

/**
 * Maelstrom allows bodies without a type between nodes. The simulator doesn't, so they are wrapped in this
 * type.
 */
const untyped = 'untyped'

type LinePort = Pick<NodePort, 'id' | 'nodeIds' | 'send' | 'fail'>

export type StdioProgram = {
  /** Writes a serialized message of the given type to standard input. */
  writeLine(line: string, type: string): void
  after(ms: number, task: () => void): void
  /** Returns a hint to append to the `init` timeout error, or an empty string. */
  describeSilence(): string
  /** Called when a client request is about to time out, so that the runtime can log diagnostics. */
  onStall?(): void
}

/**
 * Adapts a program that exchanges JSON lines over standard input and output (Maelstrom, doc/protocol.md).
 * Messages are queued until it replies to `init`, except for replies from services, which it may need to
 * initialize.
 */
export class StdioNode {
  readonly #port: LinePort
  readonly #program: StdioProgram
  readonly #repliedRequests = new Set<string>()
  #queued: Message[] = []
  #isReady = false
  #lastMsgId = baseMsgId
  #stallTimers = 0
  #firstQueryId = 0
  readonly #changes = new ChangeTracker()
  #cachedReplies: object[] = []
  #onQueryReply: (index: number, body: object) => void = () => {}

  constructor(port: LinePort, program: StdioProgram) {
    this.#port = port
    this.#program = program
  }

  get isReady(): boolean {
    return this.#isReady
  }

  start(): void {
    const { id, nodeIds } = this.#port
    this.#sendHarnessRequest({ type: 'init', node_id: id, node_ids: nodeIds })
  }

  receive(message: Message, contractViolation: string | undefined): void {
    const { src, dest, body } = message
    if (contractViolation !== undefined) {
      this.#port.send(src, { type: 'error', code: 12, text: contractViolation }, undefined, body.msg_id)
      return
    }
    this.#changes.recordMessage(body)
    // Any client request could make a buggy program duplicate or drop a value.
    if (isClient(src)) this.#changes.invalidate()
    if (this.#isReady || isService(src)) {
      const payload = body.type === untyped ? body.body : body
      this.#program.writeLine(unquoteBigIntegers(stringify({ src, dest, body: payload })), body.type)
      if (isClient(src)) this.#watchForStall(`${src} ${body.msg_id}`)
    } else if (this.#queued.push(message) === 1)
      this.#program.after(initTimeoutMs, () => this.#failUnlessReady())
  }

  query(requests: readonly Body[], onReply: (index: number, body: object | undefined) => void): void {
    if (!this.#isReady) {
      for (let index = 0; index < requests.length; index++) onReply(index, undefined)
      return
    }
    if (this.#cachedReplies.length === requests.length && !this.#changes.mayHaveChanged) {
      for (let index = 0; index < requests.length; index++) onReply(index, this.#cachedReplies[index])
      return
    }
    this.queryUncached(requests, onReply)
  }

  queryUncached(requests: readonly Body[], onReply: (index: number, body: object) => void): void {
    this.#cachedReplies = []
    this.#onQueryReply = (index, body) => {
      this.#cachedReplies[index] = body
      this.#changes.recordRead(body as Body)
      onReply(index, body)
    }
    this.#firstQueryId = this.#lastMsgId + 1
    for (const request of requests) this.#sendHarnessRequest(request)
  }

  /** Handles a line from the program's standard output. */
  handleLine(line: string): void {
    if (line.trim() === '') return
    const { id } = this.#port
    const reject = (problem: string, label?: string) =>
      this.#fail(`${id} wrote ${truncateLine(line)} to standard output, ${problem}`, label)
    const parsed = parseMessageLine(line)
    if (typeof parsed === 'string') reject(parsed)
    else if (parsed.src !== id) {
      const { src } = parsed
      const isSpoofed = typeof src === 'string' && this.#exists(src)
      reject(
        `but "src" must be "${id}", not ${stringify(src)}`,
        isSpoofed ? spoofedSource : protocolViolation,
      )
    } else {
      // A message to an unknown node is recorded before the run ends, so that the grader can see its destination.
      this.#send(parsed)
      if (!this.#exists(parsed.dest)) reject(`but there is no node "${parsed.dest}"`)
    }
  }

  #watchForStall(request: string): void {
    const { onStall } = this.#program
    if (onStall === undefined || this.#repliedRequests.has(request) || this.#stallTimers === maxStallTimers)
      return
    this.#stallTimers++
    this.#program.after(stallTimeoutMs, () => {
      this.#stallTimers--
      if (!this.#repliedRequests.has(request)) onStall()
    })
  }

  #send({ dest, body }: OutgoingMessage): void {
    const { msg_id, in_reply_to } = body
    // Go encodes a nil slice as null, which Maelstrom treats as an empty array.
    if (body.type === 'read_ok' && isClient(dest))
      for (const field of ['messages', 'elements']) if (body[field] === null) body[field] = []
    const request = `${dest} ${in_reply_to}`
    const isDuplicate = this.#repliedRequests.has(request)
    if (isClient(dest)) this.#repliedRequests.add(request)
    if (dest === harnessClientId && (in_reply_to ?? 0) >= baseMsgId) {
      if (!isDuplicate) this.#handleHarnessReply(body)
      // Clients ignore a second reply, as in Maelstrom. Record it anyway, so that `test` can warn about it.
      if (!isDuplicate || body.type !== 'init_ok') return
    }
    const sent = typeof body.type === 'string' ? body : { type: untyped, body }
    // Maelstrom's clients reject a null `msg_id`, so it has to reach them.
    this.#port.send(dest, sent, isClient(dest) ? msg_id : (msg_id ?? undefined), in_reply_to ?? undefined)
  }

  #exists(id: string): boolean {
    return isClient(id) || this.#port.nodeIds.includes(id) || isService(id)
  }

  #sendHarnessRequest(body: Body): void {
    const message = {
      src: harnessClientId,
      dest: this.#port.id,
      body: { ...body, msg_id: ++this.#lastMsgId },
    }
    this.#program.writeLine(stringify(message), body.type)
  }

  #handleHarnessReply({ msg_id: _id, in_reply_to: requestId = 0, ...body }: Body): void {
    if (requestId >= this.#firstQueryId && this.#isReady)
      this.#onQueryReply(requestId - this.#firstQueryId, body)
    if (this.#isReady || requestId !== baseMsgId + 1) return
    if (body.type !== 'init_ok') {
      this.#fail(
        `${this.#port.id} replied to "init" with ${truncateLine(stringify(body))} instead of "init_ok"`,
      )
      return
    }
    this.#isReady = true
    // The program is still executing, so deliver the queued messages from a timer.
    if (this.#queued.length > 0) this.#program.after(1, () => this.#flushQueue())
  }

  #flushQueue(): void {
    const queued = this.#queued
    this.#queued = []
    for (const message of queued) this.receive(message, undefined)
  }

  #failUnlessReady(): void {
    if (this.#isReady) return
    const hint = this.#program.describeSilence()
    this.#fail(
      `${this.#port.id} did not reply to "init" with "init_ok" within ${initTimeoutMs / 1000} s${hint}`,
    )
  }

  #fail(message: string, label = protocolViolation): void {
    this.#port.fail({ message, stack: new Error().stack }, label)
  }
}
