import { unquoteBigIntegers } from '../protocol/big-integers.ts'
import { type Body, isClient, isService, type Message } from '../protocol/message.ts'
import {
  type OutgoingMessage,
  parseMessageLine,
  protocolViolation,
  truncateLine,
} from '../protocol/parse-line.ts'
import { ChangeTracker } from './change-tracker.ts'
import type { NodePort } from './port.ts'

// Captured before the program can replace it.
const { stringify } = JSON

/** Who asks out of band, for `init` and for whoever watches: no request of the plan has numbers so high. */
const asker = 'c0'
const firstNumber = 1_000_000_000

/** How long a node may take to answer `init`, once there are messages for it. */
const patienceMs = 5000

/** Just short of the time after which a client gives up. */
const stalledMs = 4900
/** Our timers count against the program's limit. */
const mostAwaited = 100

/** What carries a body that has no type, as the protocol allows between nodes, where every body has one. */
const untyped = 'untyped'

type LinePort = Pick<NodePort, 'id' | 'nodeIds' | 'send' | 'fail'>

/** A program behind its standard input and output. */
export type StdioProgram = {
  /** Hands it a line, which is a message of this type. */
  writeLine(line: string, type: string): void
  after(ms: number, task: () => void): void
  /** What it has done in place of an answer, as the end of a sentence. */
  describeSilence(): string
  /** Told when a client has waited for long, in case it can find out why. */
  onStall?(): void
}

/**
 * A node whose program gets messages as lines and gives them as lines (Maelstrom, doc/protocol.md). Until it has
 * answered `init` it gets nothing else, except answers from services: it may need them for that.
 */
export class StdioNode {
  readonly #port: LinePort
  readonly #program: StdioProgram
  /** Clients' requests that it has answered. */
  readonly #done = new Set<string>()
  #held: Message[] = []
  #isReady = false
  #number = firstNumber
  #awaited = 0
  #firstAsked = 0
  readonly #news = new ChangeTracker()
  #lastAnswers: object[] = []
  #answer: (index: number, body: object) => void = () => {}

  constructor(port: LinePort, program: StdioProgram) {
    this.#port = port
    this.#program = program
  }

  get isReady(): boolean {
    return this.#isReady
  }

  start(): void {
    const { id, nodeIds } = this.#port
    this.#putQuestion({ type: 'init', node_id: id, node_ids: nodeIds })
  }

  receive(message: Message, malformed: string | undefined): void {
    const { src, dest, body } = message
    if (malformed !== undefined) {
      this.#port.send(src, { type: 'error', code: 12, text: malformed }, undefined, body.msg_id)
      return
    }
    this.#news.recordMessage(body)
    // A wrong program may list a value again that a client repeats, or drop what it has shown.
    if (isClient(src)) this.#news.invalidate()
    if (this.#isReady || isService(src)) {
      const given = body.type === untyped ? body.body : body
      this.#program.writeLine(unquoteBigIntegers(stringify({ src, dest, body: given })), body.type)
      if (isClient(src)) this.#awaitAnswer(`${src} ${body.msg_id}`)
    } else if (this.#held.push(message) === 1) this.#program.after(patienceMs, () => this.#expectReady())
  }

  query(requests: readonly Body[], answer: (index: number, body: object | undefined) => void): void {
    if (!this.#isReady) {
      for (let index = 0; index < requests.length; index++) answer(index, undefined)
      return
    }
    if (this.#lastAnswers.length === requests.length && !this.#news.mayHaveChanged) {
      for (let index = 0; index < requests.length; index++) answer(index, this.#lastAnswers[index])
      return
    }
    this.queryUncached(requests, answer)
  }

  /** Puts the requests to the program even if nothing can be new. */
  queryUncached(requests: readonly Body[], answer: (index: number, body: object) => void): void {
    this.#lastAnswers = []
    this.#answer = (index, body) => {
      this.#lastAnswers[index] = body
      this.#news.recordRead(body as Body)
      answer(index, body)
    }
    this.#firstAsked = this.#number + 1
    for (const request of requests) this.#putQuestion(request)
  }

  /** Takes a line that the program wrote. */
  handleLine(line: string): void {
    if (line.trim() === '') return
    const read = parseMessageLine(line, this.#port.id)
    const problem = typeof read === 'string' ? read : this.#problemOf(read)
    if (problem !== undefined)
      this.#fail(`${this.#port.id} wrote ${truncateLine(line)} to standard output, ${problem}`)
    else this.#send(read as OutgoingMessage)
  }

  #awaitAnswer(request: string): void {
    const { onStall } = this.#program
    if (onStall === undefined || this.#done.has(request) || this.#awaited === mostAwaited) return
    this.#awaited++
    this.#program.after(stalledMs, () => {
      this.#awaited--
      if (!this.#done.has(request)) onStall()
    })
  }

  #send({ dest, body }: OutgoingMessage): void {
    const { msg_id, in_reply_to } = body
    // Go writes a slice that was never added to as null, and Maelstrom takes that for an empty list.
    if (body.type === 'read_ok' && isClient(dest))
      for (const list of ['messages', 'elements']) if (body[list] === null) body[list] = []
    if (dest === asker && (in_reply_to ?? 0) >= firstNumber) {
      this.#answered(body)
      return
    }
    const sent = typeof body.type === 'string' ? body : { type: untyped, body }
    this.#port.send(dest, sent, msg_id ?? undefined, in_reply_to ?? undefined)
  }

  /** What is wrong with a message that is well formed. */
  #problemOf({ dest, body }: OutgoingMessage): string | undefined {
    if (!isClient(dest))
      return this.#port.nodeIds.includes(dest) || isService(dest) ? undefined : noSuchNode(dest)
    const { in_reply_to } = body
    const request = `${dest} ${in_reply_to}`
    if (this.#done.has(request)) return twice(dest, in_reply_to as number)
    if ((in_reply_to ?? undefined) !== undefined) this.#done.add(request)
    return undefined
  }

  #putQuestion(body: Body): void {
    const message = { src: asker, dest: this.#port.id, body: { ...body, msg_id: ++this.#number } }
    this.#program.writeLine(stringify(message), body.type)
  }

  #answered({ msg_id: _id, in_reply_to: number = 0, ...body }: Body): void {
    if (number >= this.#firstAsked && this.#isReady) this.#answer(number - this.#firstAsked, body)
    if (this.#isReady || number !== firstNumber + 1) return
    if (body.type !== 'init_ok') {
      this.#fail(
        `${this.#port.id} answered "init" with ${truncateLine(stringify(body))} instead of "init_ok"`,
      )
      return
    }
    this.#isReady = true
    // The program is in the middle of something, and a message comes when it is done.
    if (this.#held.length > 0) this.#program.after(1, () => this.#release())
  }

  #release(): void {
    const held = this.#held
    this.#held = []
    for (const message of held) this.receive(message, undefined)
  }

  #expectReady(): void {
    if (!this.#isReady) this.#fail(`${this.#port.id} ${neverReady}${this.#program.describeSilence()}`)
  }

  #fail(message: string): void {
    this.#port.fail({ message, stack: new Error().stack }, protocolViolation)
  }
}

const noSuchNode = (dest: string) => `and there is no node "${dest}"`
const twice = (client: string, request: number) =>
  `and that is the second answer to request ${request} of ${client}`
const neverReady = 'was sent "init" and did not answer it with "init_ok" within 5 s'
