import type { NodeHost, ProgramInstance } from '../../simulator/cluster/program.ts'
import { StdioNode } from '../../simulator/node/stdio-node.ts'
import { copyBody } from '../../simulator/protocol/json-copy.ts'
import { type Body, isClient, isService, type Message } from '../../simulator/protocol/message.ts'
import { protocolViolation } from '../../simulator/protocol/parse-line.ts'
import { defaultCaps } from '../../simulator/trace/plan.ts'
import { type SpawnCommand, Subprocess } from './subprocess.ts'

/** How long a message may wait for the node to answer a client's request before it; that may need other messages. */
const replyWaitMs = 20
/** How long it may wait for the node to show what it knows. */
const lookWaitMs = 250
/** A node may change by its own timers, so it's asked this often when nothing happens. */
const idleLookMs = 250

/** What comes of starting a node: it has answered `init`, or what went wrong instead. */
export type InitError = string | undefined

/**
 * One life of a node whose program is a process of its own. The simulation around it is driven in real time: what the
 * process does by itself waits in `#work` until the node has its turn, for which it sets a timer by `interrupt`.
 */
export class ProcessNode implements ProgramInstance {
  readonly id: string
  readonly #child: Subprocess
  readonly #lines: StdioNode
  readonly #interrupt: (act: () => void) => void
  #host: NodeHost | undefined
  #work: (() => void)[] = []
  #turns = 0
  #logged = 0
  /** What it answered last when it was asked what it knows. */
  #answers: (Body | undefined)[] = []
  /** When the question was put that it hasn't answered yet. */
  #askedAt: number | undefined
  #looksDue = 1
  #idle: NodeJS.Timeout | undefined
  /** The message that it got last: whether a client waits for the answer, and whether it has shown what it knows since. */
  #inHand: { message: Message; at: number; isOwed: boolean; isShown: boolean } | undefined
  /** Whether what it does in this turn is a reaction to the message that it got last. */
  isHandlingMessage = false
  #tellReady: (problem: InitError) => void = () => {}
  #ready: Promise<InitError> | undefined

  constructor(id: string, nodeIds: string[], command: SpawnCommand, interrupt: (act: () => void) => void) {
    this.id = id
    this.#interrupt = interrupt
    this.#child = new Subprocess(command, {
      onStdoutLine: (text) => this.#soon(() => this.#take(text)),
      onStderrLine: (line) => {
        // Maelstrom's libraries log every message, and a trace keeps only the first lines.
        if (this.#logged++ < defaultCaps.logLines) this.#soon(() => this.#host?.log(line))
      },
      onExit: (how) => this.#soon(() => this.#fail(`${id} ${how}`)),
    })
    this.#lines = new StdioNode(
      {
        id,
        nodeIds,
        send: (...message) => this.#send(...message),
        fail: (error) => this.#fail((error as Error).message),
      },
      {
        writeLine: (line) => this.#child.write(line),
        after: (ms, task) => setTimeout(() => this.#soon(task), ms).unref(),
        describeSilence: () => this.#child.describeSilence(),
      },
    )
  }

  /** Sends `init`, once. */
  init(): Promise<InitError> {
    this.#ready ??= new Promise((resolve) => {
      this.#tellReady = resolve
      this.#lines.start()
    })
    return this.#ready
  }

  /** What to say when `init` has gone unanswered for so long. */
  describeInitTimeout(ms: number): string {
    return `${this.id} was sent "init" and did not answer it with "init_ok" within ${ms / 1000} s${this.#child.describeSilence()}`
  }

  get processGroup(): number | undefined {
    return this.#child.processGroup
  }

  sampleCpuWaitMs(): number {
    return this.#child.sampleCpuWaitMs()
  }

  /** Ends it, and all that it has started. */
  async kill(): Promise<void> {
    clearTimeout(this.#idle)
    this.#child.signal('SIGKILL')
    await this.#child.exited
  }

  attach(host: NodeHost): this {
    this.#host = host
    return this
  }

  start(): undefined {
    this.init()
    this.fireTimer()
  }

  receive(message: Message, malformed: string | undefined): void {
    // A program with threads may answer the first question before it has handled the message.
    this.#looksDue = 2
    this.#inHand = { message, at: this.#now(), isOwed: isClient(message.src), isShown: false }
    this.#lines.receive(message, malformed)
  }

  /** Whether a message that has waited so long should wait on, because the node isn't done with the one before. */
  isBusy(waitedMs: number): boolean {
    if (!this.#lines.isReady) return waitedMs < lookWaitMs
    if (this.#askedAt !== undefined && this.#now() - this.#askedAt < lookWaitMs) return true
    return this.#inHand?.isOwed === true && Math.max(this.#now() - this.#inHand.at, waitedMs) < replyWaitMs
  }

  fireTimer(): void {
    const hand = this.#inHand
    this.isHandlingMessage =
      hand !== undefined &&
      ((!hand.isShown && this.#askedAt !== undefined) ||
        ((!hand.isShown || hand.isOwed) && this.#now() - hand.at < replyWaitMs))
    const work = this.#work
    this.#work = []
    for (const task of work) task()
  }

  /** It takes its time to answer, so what it said last is given, and it is asked again if anything has happened since. */
  query(requests: readonly Body[], answer: (index: number, reply: Body | undefined) => void): void {
    for (let index = 0; index < requests.length; index++) answer(index, this.#answers[index])
    if (this.#askedAt !== undefined || this.#looksDue === 0 || !this.#lines.isReady) return
    this.#askedAt = this.#now()
    this.#looksDue--
    const answers: Body[] = []
    let missing = requests.length
    this.#lines.queryUncached(requests, (index, body) => {
      answers[index] = body as Body
      if (--missing > 0) return
      this.#answers = answers
      this.#askedAt = undefined
      if (this.#inHand !== undefined && this.#looksDue === 0) this.#inHand.isShown = true
      this.#idle ??= setTimeout(() => this.#soon(() => this.#lookAgain()), idleLookMs).unref()
      this.#idle.refresh()
    })
  }

  #lookAgain(): void {
    this.#looksDue ||= 1
  }

  #now(): number {
    return this.#host?.uptime() ?? 0
  }

  drainMicrotasks(): void {}

  captureStack(): string {
    return ''
  }

  applyFault(what: 'crash' | 'pause' | 'resume'): void {
    if (what === 'crash') clearTimeout(this.#idle)
    this.#child.signal(({ crash: 'SIGKILL', pause: 'SIGSTOP', resume: 'SIGCONT' } as const)[what])
  }

  #take(text: string | undefined): void {
    if (text === undefined) this.#fail(`${this.id} ${notUtf8}`)
    else this.#lines.handleLine(text)
    if (this.#lines.isReady) this.#tellReady(undefined)
  }

  #send(dest: string, given: object, msgId: number | undefined, inReplyTo: number | undefined): void {
    const host = this.#host
    if (host === undefined) {
      // It was sent before `init_ok`, and leaves when the run begins.
      this.#work.push(() => this.#send(dest, given, msgId, inReplyTo))
      // A service can answer only in the run.
      if (isService(dest)) this.#tellReady(undefined)
      return
    }
    if (isClient(dest)) this.#lookAgain()
    const hand = this.#inHand
    if (dest === hand?.message.src && inReplyTo === hand.message.body.msg_id) hand.isOwed = false
    const copied = copyBody(given, host.maxMessageBytes)
    if (copied.kind === 'copied') host.send(dest, copied.body, copied.size, msgId, inReplyTo)
    else if (copied.kind === 'too-large') host.reportOversizedMessage()
    else this.#fail(copied.problem)
  }

  #fail(problem: string): void {
    this.#tellReady(problem)
    this.#host?.fail({ during: protocolViolation, error: problem, stack: '' })
  }

  /** Does something when the node has its turn; before there is a run, at once. */
  #soon(task: () => void): void {
    const host = this.#host
    if (host === undefined) {
      if (this.#lines.isReady || this.#ready === undefined) this.#work.push(task)
      else task()
      return
    }
    this.#work.push(task)
    // Lines that come in one piece share a turn.
    if (this.#work.length === 1) queueMicrotask(() => this.#interrupt(() => host.setTimer(++this.#turns, 0)))
  }
}

const notUtf8 =
  'wrote a line to standard output that is no UTF-8: a character in it is broken off or in another encoding'
