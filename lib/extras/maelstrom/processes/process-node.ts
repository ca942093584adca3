import { LibraryLogFilter } from '../../../runtime/program/library-logs.ts'
import type { NodeHost, ProgramInstance } from '../../../simulator/cluster/program.ts'
import { StdioNode } from '../../../simulator/node/stdio-node.ts'
import { copyBody } from '../../../simulator/protocol/json-copy.ts'
import { type Body, isClient, isService, type Message } from '../../../simulator/protocol/message.ts'
import { escapeLineSeparators, protocolViolation } from '../../../simulator/protocol/parse-line.ts'
import type { DataRace, RacingAccess } from '../../../simulator/trace/event.ts'
import { defaultCaps, type Plan } from '../../../simulator/trace/plan.ts'
import { FirstStackTrace } from './first-stack-trace.ts'
import { addSourceLine, RaceReportParser } from './race-reports.ts'
import { StatePoller } from './state-poller.ts'
import { type SpawnCommand, Subprocess } from './subprocess.ts'

/** How long to hold messages while a client awaits a reply. Short, because the reply may depend on them. */
const replyWaitMs = 20
/** How long to hold messages for one poll, which the node may never answer. */
const pollWaitMs = 250
/** How long to hold messages while a node handles a setup request. Bounded, because it may be waiting for a peer. */
const setupWaitMs = 250
/** Polls give way to a message that is this late. */
const overdueMs = 20

/** Undefined if the node started successfully. */
export type InitError = { error: string; while: string } | undefined

type ProcessNodeHost = {
  interrupt(action: () => void): void
  onRace(race: DataRace): void
  skipsIdlePolls: boolean
}

/**
 * One incarnation of a node that runs as an OS process. Its output arrives asynchronously, so it's queued in `#tasks`
 * and handled inside the simulation by a zero-delay timer, which is set through `interrupt`.
 */
export class ProcessNode implements ProgramInstance {
  readonly id: string
  readonly stackTrace = new FirstStackTrace()
  readonly poller: StatePoller
  readonly child: Subprocess
  readonly #stdio: StdioNode
  readonly #interrupt: (action: () => void) => void
  #host: NodeHost | undefined
  #tasks: (() => void)[] = []
  #lastTimerId = 0
  #logLineCount = 0
  #lastDelivery: { message: Message; at: number; needsReply: boolean; isPolled: boolean } | undefined
  /** Whether the output being handled is attributed to the last delivered message. */
  isHandlingMessage = false
  #resolveReady: (error: InitError) => void = () => {}
  #ready: Promise<InitError> | undefined

  constructor(
    id: string,
    { nodes: nodeIds, caps, keepsLibraryLogs }: Plan,
    command: SpawnCommand,
    { interrupt, onRace, skipsIdlePolls }: ProcessNodeHost,
  ) {
    this.id = id
    this.#interrupt = interrupt
    const library = new LibraryLogFilter(id)
    const maxLogLines = caps?.logLines ?? defaultCaps.logLines
    const races = new RaceReportParser()
    const reportRace = (accesses: RacingAccess[] | undefined) =>
      accesses &&
      onRace({ node: id, accesses: accesses.map((access) => addSourceLine(access, command.program)) })
    this.child = new Subprocess(command, {
      onStdoutLine: (text) => this.#enqueue(() => this.#handleLine(text)),
      onStderrLine: (line) => {
        reportRace(races.add(line))
        this.stackTrace.add(line)
        if (library.matches(line) && !keepsLibraryLogs) return
        // A trace keeps only the first lines. One more lets it record that the rest were cut off.
        if (this.#logLineCount++ <= maxLogLines) this.#enqueue(() => this.#log(line))
      },
      onExit: (description) => {
        reportRace(races.finish())
        this.#enqueue(() => this.#fail(`${id} ${description}`))
      },
    })
    this.#stdio = new StdioNode(
      {
        id,
        nodeIds,
        send: (...message) => this.#send(...message),
        fail: (error, during) => this.#fail((error as Error).message, during),
      },
      {
        writeLine: (line) => {
          library.expectInput()
          this.child.write(escapeLineSeparators(line))
        },
        after: (ms, task) => setTimeout(() => this.#enqueue(task), ms).unref(),
        describeSilence: () => this.child.describeSilence(),
      },
    )
    this.poller = new StatePoller({
      skipsIdlePolls,
      now: () => this.#now(),
      read: (requests, onReply) => this.#stdio.queryUncached(requests, onReply),
      after: (ms, task) => setTimeout(() => this.#enqueue(task), ms).unref(),
    })
  }

  /** Sends `init`, once. */
  init(): Promise<InitError> {
    this.#ready ??= new Promise((resolve) => {
      this.#resolveReady = resolve
      this.#stdio.start()
    })
    return this.#ready
  }

  describeInitTimeout(ms: number): string {
    return `${this.id} didn't reply to "init" with "init_ok" within ${ms / 1000} s${this.child.describeSilence()}`
  }

  /** Kills the whole process group. */
  async kill(): Promise<void> {
    this.poller.stop()
    await this.child.kill()
  }

  attach(host: NodeHost): this {
    this.#host = host
    return this
  }

  start(): undefined {
    this.init()
    this.fireTimer()
  }

  receive(message: Message, contractViolation: string | undefined): void {
    // Poll twice: a multithreaded program may reply to the first poll before it handles the message.
    this.poller.request(2)
    this.#lastDelivery = { message, at: this.#now(), needsReply: isClient(message.src), isPolled: false }
    this.#stdio.receive(message, contractViolation)
  }

  /** Whether a setup request awaits its reply. A program with a thread per message could let the next one overtake it. */
  isSettingUp(setupTypes: Set<string>): boolean {
    const last = this.#lastDelivery
    return (
      last?.needsReply === true &&
      setupTypes.has(last.message.body.type) &&
      this.#now() - last.at < setupWaitMs
    )
  }

  /** Whether to keep holding the next message because the node is still handling the previous one. */
  isBusy(waitedMs: number): boolean {
    if (!this.#stdio.isReady) return waitedMs < pollWaitMs
    return (
      this.#lastDelivery?.needsReply === true &&
      Math.max(this.#now() - this.#lastDelivery.at, waitedMs) < replyWaitMs
    )
  }

  /** Whether `next` must wait for a poll. `needsOwnPoll` selects the messages that no poll is skipped before or after. */
  holdForPoll(next: Message, lateMs: number, needsOwnPoll: (message: Message) => boolean): boolean {
    const { startedAt, isPaused } = this.poller
    if (startedAt === undefined) return isPaused && needsOwnPoll(next)
    const last = this.#lastDelivery
    const mustPoll = needsOwnPoll(next) || (last?.isPolled === false && needsOwnPoll(last.message))
    this.poller.reportInbox(lateMs >= overdueMs && !mustPoll ? 'overdue' : 'waiting')
    return this.#now() - startedAt < pollWaitMs
  }

  /** Whether polls take nearly as long as messages wait for them, so that some messages overtake one. */
  get isTooSlowToPoll(): boolean {
    return this.poller.typicalMs > 0.8 * pollWaitMs
  }

  fireTimer(): void {
    const delivery = this.#lastDelivery
    this.isHandlingMessage =
      delivery !== undefined &&
      ((!delivery.isPolled && this.poller.startedAt !== undefined) ||
        ((!delivery.isPolled || delivery.needsReply) && this.#now() - delivery.at < replyWaitMs))
    const tasks = this.#tasks
    this.#tasks = []
    for (const task of tasks) task()
  }

  /** Polling is asynchronous, so this reports the previous replies and starts a new poll if one is due. */
  query(requests: readonly Body[], onReply: (index: number, reply: Body | undefined) => void): void {
    for (let index = 0; index < requests.length; index++) onReply(index, this.poller.replies[index])
    if (!this.#stdio.isReady) return
    this.poller.pollIfDue(requests, () => {
      if (this.#lastDelivery !== undefined && this.poller.isUpToDate) this.#lastDelivery.isPolled = true
    })
  }

  #now(): number {
    return this.#host?.uptime() ?? 0
  }

  drainMicrotasks(): void {}

  captureStack(): string {
    return ''
  }

  applyFault(fault: 'crash' | 'pause' | 'resume'): void {
    if (fault === 'crash') void this.kill()
    else this.child.signal(fault === 'pause' ? 'SIGSTOP' : 'SIGCONT')
  }

  #handleLine(text: string | undefined): void {
    if (text === undefined)
      this.#fail(
        `${this.id} wrote invalid UTF-8 to stdout: a character is truncated or uses another encoding`,
      )
    else this.#stdio.handleLine(text)
    if (this.#stdio.isReady) this.#resolveReady(undefined)
  }

  #send(dest: string, body: object, msgId: number | undefined, inReplyTo: number | undefined): void {
    const host = this.#host
    if (host === undefined) {
      // Messages sent before `init_ok` are held until the run starts.
      this.#tasks.push(() => this.#send(dest, body, msgId, inReplyTo))
      // Services only reply during the run, so waiting for `init_ok` could deadlock.
      if (isService(dest)) this.#resolveReady(undefined)
      return
    }
    if (isClient(dest)) this.poller.request(1)
    const delivery = this.#lastDelivery
    if (dest === delivery?.message.src && inReplyTo === delivery.message.body.msg_id)
      delivery.needsReply = false
    const copied = copyBody(body, host.maxMessageBytes)
    if (copied.kind === 'copied') host.send(dest, copied.body, copied.size, msgId, inReplyTo)
    else if (copied.kind === 'too-large') host.reportOversizedMessage()
    else this.#fail(copied.detail)
  }

  /** Discarded lines don't count toward the cap that ends a run. */
  #log(line: string): void {
    if (this.#host?.keepsLogs()) this.#host.log(line)
    else this.#host?.dropLog()
  }

  #fail(error: string, during = protocolViolation): void {
    this.#resolveReady({ error, while: during })
    this.#host?.fail({ during, error, stack: '' })
  }

  /** Queues a task to run inside the simulation. During the first `init` handshake, runs it immediately. */
  #enqueue(task: () => void): void {
    const host = this.#host
    if (host === undefined) {
      if (this.#stdio.isReady || this.#ready === undefined) this.#tasks.push(task)
      else task()
      return
    }
    this.#tasks.push(task)
    // Lines from the same chunk share one timer, which takes a microsecond.
    if (this.#tasks.length === 1)
      queueMicrotask(() => this.#interrupt(() => host.setTimer(++this.#lastTimerId, 0.001)))
  }
}
