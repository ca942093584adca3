import { unquoteBigIntegers } from '../protocol/big-integers.ts'
import {
  type Body,
  harnessClientId,
  initMsgId,
  isClient,
  isService,
  type Message,
} from '../protocol/message.ts'
import {
  describeUnmatchedReply,
  failedInit,
  inReplyToAdvice,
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

/** Observer queries use message IDs above any that a plan uses. */
const baseMsgId = 1_000_000_000

/** As in Maelstrom. Measured from the first message that has to wait for `init_ok`. */
export const initTimeoutMs = 10_000

/** Maelstrom ignores a misaddressed `init_ok`, so a correct one may still follow. */
const initCorrectionMs = 100

/**
 * Maelstrom allows bodies without a type between nodes. The simulator doesn't, so they are wrapped in this
 * type.
 */
const untyped = 'untyped'

type LinePort = Pick<NodePort, 'id' | 'nodeIds' | 'send' | 'fail' | 'initTimeoutMs' | 'readsAlways'>

export type StdioProgram = {
  /** Writes a serialized message of the given type to standard input. */
  writeLine(line: string, type: string): void
  after(ms: number, task: () => void): void
  /** Returns a hint to append to the `init` timeout error, or an empty string. */
  describeSilence(): string
}

/**
 * Adapts a program that exchanges JSON lines over standard input and output (Maelstrom, doc/protocol.md).
 * Messages are queued until it replies to `init`, except for replies from services, which it may need to
 * initialize.
 */
export class StdioNode {
  readonly #port: LinePort
  readonly #program: StdioProgram
  readonly #queued: Message[] = []
  #isReady = false
  #lastMsgId = baseMsgId
  #firstQueryId = 0
  #lineCount = 0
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
    this.#sendHarnessRequest({ type: 'init', node_id: id, node_ids: nodeIds }, initMsgId)
  }

  receive(message: Message, contractViolation: string | undefined): void {
    const { src, body } = message
    if (contractViolation !== undefined) {
      this.#port.send(src, { type: 'error', code: 12, text: contractViolation }, undefined, body.msg_id)
      return
    }
    const timeoutMs = this.#port.initTimeoutMs ?? initTimeoutMs
    // The queue is flushed shortly after `init_ok`, and nothing may overtake it until then.
    if ((this.#isReady && this.#queued.length === 0) || isService(src)) this.#write(message)
    else if (this.#queued.push(message) === 1)
      this.#failUnlessReady(
        timeoutMs,
        () =>
          `did not reply to "init" with "init_ok" within ${timeoutMs / 1000} s${this.#program.describeSilence()}`,
      )
  }

  query(requests: readonly Body[], onReply: (index: number, body: object | undefined) => void): void {
    if (!this.#isReady) {
      for (let index = 0; index < requests.length; index++) onReply(index, undefined)
      return
    }
    if (this.#port.readsAlways) this.#changes.invalidate()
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
    for (const request of requests) this.#sendHarnessRequest(request, ++this.#lastMsgId)
  }

  /** Handles a line from the program's standard output. */
  handleLine(line: string): void {
    if (line.trim() === '') return
    const { id } = this.#port
    const reject = (detail: string, label?: string) =>
      this.#fail(`${id} wrote ${truncateLine(line)} to standard output, ${detail}`, label)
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

  #write({ src, dest, body }: Message): void {
    this.#changes.recordMessage(body)
    // Any client request could make a buggy program duplicate or drop a value.
    if (isClient(src)) this.#changes.invalidate()
    const payload = body.type === untyped ? body.body : body
    this.#program.writeLine(
      unquoteBigIntegers(stringify({ id: this.#nextId(), src, dest, body: payload })),
      body.type,
    )
  }

  #send({ dest, body }: OutgoingMessage): void {
    const { msg_id, in_reply_to } = body
    const answersInit = dest === harnessClientId && in_reply_to === initMsgId
    if (!this.#isReady && (answersInit || body.type === 'init_ok')) {
      this.#handleInitReply(dest, body)
      return
    }
    // Go encodes a nil slice as null, which Maelstrom treats as an empty array.
    if (body.type === 'read_ok' && isClient(dest))
      for (const field of ['messages', 'elements']) if (body[field] === null) body[field] = []
    if (dest === harnessClientId && (in_reply_to ?? 0) >= baseMsgId) {
      this.#handleQueryReply(body)
      return
    }
    const sent = typeof body.type === 'string' ? body : { type: untyped, body }
    // Maelstrom's clients reject a null `msg_id`, so it has to reach them.
    this.#port.send(dest, sent, isClient(dest) ? msg_id : (msg_id ?? undefined), in_reply_to ?? undefined)
  }

  /** Maelstrom gives each message an `id` that is unique in the cluster. */
  #nextId(): number {
    const { id, nodeIds } = this.#port
    return this.#lineCount++ * nodeIds.length + nodeIds.indexOf(id)
  }

  #exists(id: string): boolean {
    return isClient(id) || this.#port.nodeIds.includes(id) || isService(id)
  }

  #sendHarnessRequest(body: Body, msgId: number): void {
    const message = { src: harnessClientId, dest: this.#port.id, body: { ...body, msg_id: msgId } }
    this.#program.writeLine(stringify({ id: this.#nextId(), ...message }), body.type)
  }

  #handleQueryReply({ msg_id: _id, in_reply_to: requestId = 0, ...body }: Body): void {
    const index = requestId - this.#firstQueryId
    // Only the first reply to a request of the latest query counts.
    if (index >= 0 && this.#cachedReplies[index] === undefined) this.#onQueryReply(index, body)
  }

  #handleInitReply(dest: string, { msg_id: _id, in_reply_to, ...body }: Body): void {
    if (body.type !== 'init_ok')
      this.#fail(
        `${this.#port.id} replied to "init" with ${truncateLine(stringify(body))} instead of "init_ok"`,
        failedInit,
      )
    else if (in_reply_to !== initMsgId)
      this.#failUnlessReady(
        initCorrectionMs,
        () => `${describeUnmatchedReply(body.type, in_reply_to, initMsgId)}. ${inReplyToAdvice}`,
      )
    else if (dest !== harnessClientId)
      this.#failUnlessReady(
        initCorrectionMs,
        () =>
          `sent "init_ok" to ${dest}, but "init" came from ${harnessClientId}. Reply to the request's "src"`,
      )
    else {
      this.#isReady = true
      // The program is still executing, so deliver the queued messages from a timer.
      if (this.#queued.length > 0) this.#program.after(0, () => this.#flushQueue())
    }
  }

  #flushQueue(): void {
    for (const message of this.#queued.splice(0)) this.#write(message)
  }

  #failUnlessReady(ms: number, describe: () => string): void {
    this.#program.after(ms, () => {
      if (!this.#isReady) this.#fail(`${this.#port.id} ${describe()}`, failedInit)
    })
  }

  #fail(message: string, label = protocolViolation): void {
    this.#port.fail({ message, stack: new Error().stack }, label)
  }
}
