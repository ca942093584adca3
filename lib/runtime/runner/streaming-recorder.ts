import { readSync, writeSync } from 'node:fs'
import type { Recorder } from '../../simulator/cluster/recorder.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import { minLazyLength } from '../../simulator/trace/lazy-body.ts'
import type { Plan, ResourceCaps } from '../../simulator/trace/plan.ts'
import type { LogCut } from '../../simulator/trace/trace.ts'
import { BodyBlockWriter } from '../sandbox/body-blocks.ts'
import { type PackedEvents, packEvent } from '../sandbox/event-packing.ts'
import {
  answerFd,
  type CallLog,
  type RunnerAnswer,
  type RunnerCommand,
  type RunnerMessage,
} from '../sandbox/ipc.ts'
import { maxCallLogs } from '../sandbox/limits.ts'
import { getMaxLogLineLength, truncateText } from './truncate.ts'

const batchSize = 1500
const maxCallLogLength = 2000
const heartbeatIntervalMs = 100
/** Copying this many bytes of a body takes about as long as handling an event. */
const bodyBytesPerEvent = 200

const sleepCell = new Int32Array(new SharedArrayBuffer(4))

/** Writes synchronously, so that the message arrives even if the program then hangs. */
export function sendToParent(message: RunnerMessage): void {
  let rest = Buffer.from(`${JSON.stringify(message)}\n`)
  while (rest.length > 0) {
    try {
      rest = rest.subarray(writeSync(1, rest))
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error
      // The non-blocking pipe is full. Sleep rather than spin, which would count as CPU time.
      Atomics.wait(sleepCell, 0, 0, 1)
    }
  }
}

/** Blocks until the parent answers. If the parent has exited, the run ends. */
function readAnswer(): RunnerAnswer {
  const buffer = Buffer.alloc(1000)
  let text = ''
  while (!text.endsWith('\n')) {
    const length = readSync(answerFd, buffer)
    if (length === 0) return false
    text += buffer.toString('utf8', 0, length)
  }
  return JSON.parse(text) as RunnerAnswer
}

export type RunPlanCommand = RunnerCommand & { kind: 'run' }

/** Sends a run's events to the parent in batches, or heartbeats if there are no events. */
export class StreamingRecorder implements Recorder {
  readonly #plan: Plan
  readonly #now: () => number
  readonly #reportsCalls: boolean
  readonly #write: typeof sendToParent
  readonly #compressAfterBytes: number
  readonly #asksAtCap: boolean
  readonly #checkpointWork: number
  #nextCheckpoint: number
  readonly #bodies = new BodyBlockWriter()
  #sentBytes = 0
  #batch: PackedEvents = []
  #count = 0
  #loggedLength = 0
  #callLogCount = 0
  #lastSentAt: number

  /** In watch mode, each call is reported before it runs. */
  constructor(command: RunPlanCommand, now: () => number, write = sendToParent) {
    this.#write = write
    this.#reportsCalls = command.watch !== undefined
    this.#plan = command.plan
    this.#compressAfterBytes = command.compressAfterBytes ?? Number.POSITIVE_INFINITY
    this.#asksAtCap = command.asksAtCap === true
    this.#checkpointWork = command.checkpointWork ?? Number.POSITIVE_INFINITY
    this.#nextCheckpoint = this.#checkpointWork
    this.#now = now
    this.#lastSentAt = now()
  }

  get lastSentAt(): number {
    return this.#lastSentAt
  }

  get #work(): number {
    return this.#count + this.#sentBytes / bodyBytesPerEvent
  }

  shouldStop(): boolean {
    if (this.#work <= this.#nextCheckpoint) return false
    this.#nextCheckpoint = this.#work + this.#checkpointWork
    this.flush()
    this.#send({ kind: 'checkpoint' })
    return readAnswer() === false
  }

  record(event: Parameters<Recorder['record']>[0], bodyBytes = 0): number {
    const id = this.#count++
    // Truncating here skips the lines that the log cap has already discarded.
    if (event.kind === 'log') {
      event.text = truncateText(event.text, getMaxLogLineLength(this.#loggedLength))
      this.#loggedLength += event.text.length
    }
    this.#sentBytes += bodyBytes
    // The size is an estimate, which counts every number as four bytes.
    const isLarge = bodyBytes >= minLazyLength / 2 && this.#sentBytes > this.#compressAfterBytes
    packEvent(
      event,
      this.#plan,
      this.#batch,
      isLarge && event.kind === 'send' ? this.#bodies.add(event.body) : undefined,
    )
    if (this.#count % batchSize === 0) this.flush()
    return id
  }

  raiseCaps(end: RunEnd): ResourceCaps | undefined {
    if (!this.#asksAtCap) return undefined
    this.flush()
    this.#send({ kind: 'at-cap', end })
    const answer = readAnswer()
    return typeof answer === 'object' ? answer : undefined
  }

  cutLogs(cut: LogCut): void {
    this.#write({ kind: 'log-cut', cut })
  }

  end(end: RunEnd): void {
    this.flush()
    this.#write({ kind: 'end', end })
  }

  heartbeat(node: string, during: string, at: number): void {
    if (this.#reportsCalls) {
      this.flush()
      this.#callLogCount = 0
      this.#send({ kind: 'call', call: { node, during, at } })
      return
    }
    if (this.#now() - this.#lastSentAt < heartbeatIntervalMs) return
    if (this.#batch.length > 0) this.flush()
    else this.#send({ kind: 'heartbeat' })
  }

  /** A read follows every call, so only watch mode spends time on it. */
  beforeRead(node: string, during: string, at: number): void {
    if (this.#reportsCalls) this.heartbeat(node, during, at)
  }

  get watchesLogs(): boolean {
    return this.#reportsCalls && this.#callLogCount < maxCallLogs
  }

  /** Bypasses `#send`, because a loop that logs is still stuck. */
  watchLog(log: CallLog): void {
    if (!this.watchesLogs) return
    this.#callLogCount++
    this.#write({ kind: 'call-log', ...log, text: truncateText(log.text, maxCallLogLength) })
  }

  flush(): void {
    if (this.#batch.length === 0) return
    this.#callLogCount = 0
    const events = this.#batch
    this.#batch = []
    this.#send({
      kind: 'events',
      events,
      blocks: this.#bodies.takeBlocks(),
      work: this.#work,
    })
  }

  #send(message: RunnerMessage): void {
    this.#write(message)
    this.#lastSentAt = this.#now()
  }
}
